// Text helpers for matching and for forms.

/** In lower case and without accents, for matching what a user has typed. */
export function folded(text: string) {
  return text
    .normalize('NFD')
    .replace(/[\u0300-\u036f]/g, '')
    .toLowerCase();
}

/** "19590403" as "03/04/1959". Empty if it is not a whole HL7 date. */
export function frenchDate(date = '') {
  const parts = /^(\d{4})(\d\d)(\d\d)/.exec(date);
  return parts ? `${parts[3]}/${parts[2]}/${parts[1]}` : '';
}

/** The parts that are not empty, separated by dots. */
export function joined(...parts: (string | false | undefined | null)[]) {
  return parts.filter(Boolean).join(' · ');
}

export function classes(...names: (string | false | undefined)[]) {
  return names.filter(Boolean).join(' ');
}
