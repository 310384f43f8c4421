// Line icons on a grid of 20 by 20. An icon is decoration: a text or label always accompanies it.

const paths = {
  alert: 'M10 3 2.5 16.5h15zM10 8v4M10 14.3v.1',
  bell: 'M4 14.5h12l-1.5-2.5V8a4.5 4.5 0 0 0-9 0v4zM8.5 17h3',
  chart: 'M3 3v14h14M7 14v-4M11 14V6M15 14V9',
  check: 'm4 10.5 4 4 8-9',
  clock: 'M10 3a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM10 6v4l2.5 2',
  close: 'm5 5 10 10M15 5 5 15',
  document: 'M5 2.5h6.5L15.5 6.5v11H5zM11 2.5V7h4.5M7.5 10.5h5.5M7.5 13.5h5.5',
  down: 'm5 8 5 5 5-5',
  download: 'M10 3v10m-4-4 4 4 4-4M4 16.5h12',
  expand: 'M3 7V3h4M13 3h4v4M17 13v4h-4M7 17H3v-4',
  image: 'M3 4h14v12H3zM3 13.5 7.5 9l3.5 3.5 2-2 4 4M13 7.3v.1',
  inbox: 'M2.5 11 5 4h10l2.5 7v5h-15zM2.5 11h4.5l1 2h4l1-2h4.5',
  key: 'M6.5 10a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7zM9 11l7.5-7.5M14 6l2.5 2.5',
  left: 'm12 5-5 5 5 5',
  link: 'm8 12 4-4M9 6l1.5-1.5a3.5 3.5 0 0 1 5 5L14 11M11 14l-1.5 1.5a3.5 3.5 0 0 1-5-5L6 9',
  menu: 'M3.5 5.5h13M3.5 10h13M3.5 14.5h13',
  message: 'M3 4h14v9.5H9L5.5 17v-3.5H3z',
  moon: 'M16.5 12A7 7 0 1 1 8 3.5a6 6 0 0 0 8.5 8.5z',
  network:
    'M10 2.5a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM4.5 13a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM15.5 13a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM9 6.3l-3.5 7M11 6.3l3.5 7M6.5 15h7',
  phone: 'M4 3h3l1.5 4-2 1.5a9 9 0 0 0 5 5l1.5-2 4 1.5v3l-1 1C9 17 3 11 3 4z',
  plus: 'M10 4v12M4 10h12',
  print: 'M6 7V3h8v4M6 14H3V7h14v7h-3M6 11.5h8V17H6z',
  right: 'm8 5 5 5-5 5',
  screen: 'M2.5 4h15v9.5h-15zM7 17h6M10 13.5V17',
  search: 'M8.5 3a5.5 5.5 0 1 0 0 11 5.5 5.5 0 0 0 0-11zM12.5 12.5 17 17',
  settings: 'M3 6h7m4 0h3M3 14h3m4 0h7M12 4a2 2 0 1 0 0 4 2 2 0 0 0 0-4zM8 12a2 2 0 1 0 0 4 2 2 0 0 0 0-4z',
  sun: 'M10 7a3 3 0 1 0 0 6 3 3 0 0 0 0-6zM10 2v2M10 16v2M2 10h2M16 10h2M4.3 4.3l1.4 1.4M14.3 14.3l1.4 1.4M4.3 15.7l1.4-1.4M14.3 5.7l1.4-1.4',
  up: 'm5 12 5-5 5 5',
  user: 'M10 3.5a3 3 0 1 0 0 6 3 3 0 0 0 0-6zM4 17c0-6 12-6 12 0',
};

export type IconName = keyof typeof paths;

export function Icon({name}: {name: IconName}) {
  return (
    <svg className="icon" viewBox="0 0 20 20" aria-hidden="true">
      <path d={paths[name]} />
    </svg>
  );
}
