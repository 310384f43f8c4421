// What a user and an administrator compare by phone before a key is confirmed.

const z85 = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?&<>()[]{}@%$#';

/** The first 64 bits of a public key in hexadecimal: "864F D26F B559 F75B". */
export function keyFingerprint(key: string) {
  const digits = [key.slice(0, 5), key.slice(5, 10)]
    .map((part) => [...part].reduce((sum, one) => sum * 85 + z85.indexOf(one), 0))
    .map((word) => word.toString(16).toUpperCase().padStart(8, '0'));
  return digits.join('').replace(/.{4}(?!$)/g, '$& ');
}
