// A dense table with sortable headings.

import type {ReactNode} from 'react';

import {Icon} from './icons';

export interface Column<T> {
  title: string;
  cell: (row: T) => ReactNode;
  /** Makes the heading a button that sorts by this key. */
  sortKey?: string;
  isNumeric?: boolean;
  /** The column is left out on a narrower window than a tablet's, or a laptop's. */
  from?: 'tablet' | 'laptop';
  className?: string;
  /** Only screen readers get the title. */
  isTitleHidden?: boolean;
}

export function numeric<T>(title: string, cell: Column<T>['cell'], from?: Column<T>['from']): Column<T> {
  return {title, cell, from, isNumeric: true};
}

export interface TableProps<T> {
  /** For screen readers. */
  caption: string;
  columns: Column<T>[];
  rows: T[];
  keyOf: (row: T) => string;
  /** A sort key, after `-` if the order is descending. */
  sort?: string;
  onSort?: (sort: string) => void;
  /** Makes the whole row clickable. One cell must hold the same link, for the keyboard. */
  hrefOf?: (row: T) => string;
  /** Like `hrefOf`, for a row that opens in place. One cell must hold a button that does the same. */
  onOpen?: (row: T) => void;
  /** The row's `data-exam`. */
  examOf?: (row: T) => string | undefined;
}

function classOf<T>({isNumeric, from, className}: Column<T>) {
  return [isNumeric && 'numeric', from && 'from-' + from, className].filter(Boolean).join(' ') || undefined;
}

function Heading<T>({column, sort, onSort}: {column: Column<T>} & Pick<TableProps<T>, 'sort' | 'onSort'>) {
  const {title, sortKey} = column;
  const order = sort === sortKey ? 'ascending' : sort === '-' + sortKey ? 'descending' : undefined;
  return (
    <th scope="col" className={classOf(column)} aria-sort={sortKey ? order : undefined}>
      {sortKey && onSort ? (
        <button type="button" onClick={() => onSort(order === 'ascending' ? '-' + sortKey : sortKey)}>
          {title}
          {order && <Icon name={order === 'ascending' ? 'up' : 'down'} />}
        </button>
      ) : column.isTitleHidden ? (
        <span className="visually-hidden">{title}</span>
      ) : (
        title
      )}
    </th>
  );
}

export function Table<T>({caption, columns, rows, keyOf, hrefOf, onOpen, examOf, ...order}: TableProps<T>) {
  const open = (row: T, target: EventTarget) => {
    const isOwnControl = (target as Element).closest('a, button, input, label, dialog');
    if (isOwnControl || String(getSelection() ?? '')) return;
    if (hrefOf) location.hash = hrefOf(row);
    onOpen?.(row);
  };
  return (
    <div className="table-frame" role="group" aria-label={caption} tabIndex={0}>
      <table className={hrefOf || onOpen ? 'data clickable' : 'data'}>
        <thead>
          <tr>
            {columns.map((column) => (
              <Heading key={column.title} column={column} {...order} />
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr
              key={keyOf(row)}
              data-key={keyOf(row)}
              data-exam={examOf?.(row)}
              onClick={(event) => open(row, event.target)}>
              {columns.map((column) => (
                <td key={column.title} className={classOf(column)}>
                  {column.cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
