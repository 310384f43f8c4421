"""What the random walk reads from a page: JavaScript that only looks.

The exam that a text belongs to is found as a person finds it: by the nearest enclosing element that names an
exam or its patient. So the walk depends on few details of the pages, and does not trust their own labels.
"""

#: Installed before the page's scripts: keeps what the page posts, until SURVEY collects it.
RECORD_POSTS = """
window.walkPosts = [];
const plainFetch = window.fetch;
window.fetch = (url, options) => {
  if (options && options.method === 'POST' && !/login|unlock|read-back/.test(url))
    window.walkPosts.push([String(url), String(options.body)]);
  return plainFetch(url, options);
};
"""

#: arguments[0]: exam by exam number or patient name. Returns what is shown, and what can be used.
SURVEY = r"""
const examOf = arguments[0];
const marker = /MK\d{4}Q/gi, mention = /\b[A-Z]{3}-[0-9A-Z]{4,}\b|PATIENT[A-Z]{2}/g;
const words = (root) => {
  const all = [], walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (walker.nextNode())
    if (!walker.currentNode.parentElement.closest('textarea, option')) all.push(walker.currentNode.data);
  return all.join(' ');
};
const isForm = (element) => {
  const form = element.closest('form');
  return !!form && /Nom de naissance|Prénom/.test(words(form));
};
const subjectOf = (element) => {
  if (isForm(element)) return 'form';
  for (let at = element; at && !at.matches('main, body'); at = at.parentElement) {
    const named = (words(at).match(mention) || []).filter((one) => examOf[one] || /^LYS-/.test(one));
    const exams = new Set(named.map((one) => examOf[one] || '?'));
    if (exams.size > 0) return exams.size === 1 && !exams.has('?') ? [...exams][0] : '';
    if (at.matches('li, tr') && at.closest('.hospital-list, .hospital-needs')) return '';
  }
  return '';
};
const shown = [];
const note = (text, element) => {
  for (const found of new Set(text.match(marker) || []))
    shown.push([found.toUpperCase(), subjectOf(element), element.outerHTML.slice(0, 300)]);
};
const walker = document.createTreeWalker(document.documentElement, NodeFilter.SHOW_TEXT);
while (walker.nextNode()) note(walker.currentNode.data, walker.currentNode.parentElement);
for (const field of document.querySelectorAll('input, textarea')) note(field.value, field);

const dialog = [...document.querySelectorAll('dialog[open]')].pop();
const usable = (selector) => [...(dialog || document).querySelectorAll(selector)].filter(
    (one) => one.checkVisibility() && !one.disabled && !one.readOnly && !one.closest('[inert]'));
const labelOf = (one) => {
  const source = (one.labels && one.labels[0]) || one;
  const copy = source.cloneNode(true);
  for (const key of copy.querySelectorAll('kbd')) key.remove();
  return words(copy).replace(/\s+/g, ' ').trim() || one.getAttribute('aria-label') || '';
};
// Elements go to Python as names: passing them through the driver costs more than all the rest.
window.walkElements = window.walkElements || new Map();
const nameOf = (one) => {
  one.walkName = one.walkName || String(Math.random());
  window.walkElements.set(one.walkName, one);
  return one.walkName;
};
const describe = (one) => ({element: nameOf(one), label: labelOf(one), isMain: one.matches('.main')});
const fields = usable('textarea, input[type=text], input[type=tel], input[type=search], input:not([type])');
return {
  shown,
  posts: (window.walkPosts || []).splice(0),
  stored: JSON.stringify([{...localStorage}, {...sessionStorage}, document.cookie, location.href]),
  isLogin: usable('input[type=password]').length > 0,
  password: usable('input[type=password]').map(nameOf)[0],
  isLoginCovered: !!dialog && !!document.querySelector('input[type=password]'),
  isLoaded: !!document.querySelector('header.bar') && !/Chargement/.test(document.body.innerText),
  person: ((document.querySelector('.bar .who') || {}).textContent || '').split(' · ')[0],
  hasDialog: !!dialog,
  notices: [...document.querySelectorAll('.notice-strip [data-notice]')].map(
    (one) => [one.dataset.notice, one.textContent]),
  hasOffer: !!document.querySelector('[data-region=offer], section.rings'),
  buttons: usable('button, summary').map(describe),
  choices: usable('input[type=checkbox], input[type=radio]').filter((one) => !one.checked).map(describe),
  confirmations: usable('input[data-confirm]').filter((one) => !one.checked).map(nameOf),
  fields: fields.map((one) => Object.assign(describe(one), {
    type: one.type, value: one.value, subject: subjectOf(one), purpose: one.dataset.purpose || '',
    isLong: one.tagName === 'TEXTAREA'})),
};
"""
