// The roles of a person in the directory, which lists them as bits.

const bits = {reader: 32, duty_head: 64};

export function hasRole(person: {roles: number}, role: keyof typeof bits) {
  return (person.roles & bits[role]) !== 0;
}

export const hospitalRoles = ['requester', 'technologist'];
