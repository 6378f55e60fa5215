import { expect, it } from 'vitest';
import { pages } from './pages.js';

it('each headline figure of the README is in the benchmark that it links to', () => {
  const rows = [...(pages().get('README.md') ?? '').matchAll(/^\|.*performance\.md#([\w-]+)\)(.*)$/gm)];
  const sections = (pages().get('docs/performance.md') ?? '').split(/^#{2,3} /m);
  expect(rows.length).toBeGreaterThan(2);
  for (const [, name, cells = ''] of rows) {
    const figures = [...cells.matchAll(/\*\*(.+?)\*\*/g)].map(([, figure]) => figure);
    const section = sections.find((text) => text.startsWith(`${name}\n`));
    expect(figures, name).not.toEqual([]);
    // A cell starts with its figure, or with the name of a side and a colon.
    const measured = [...(section ?? '').matchAll(/[|:] +([\d.,]+) /g)].map(([, figure]) => figure);
    expect(measured, name).toEqual(expect.arrayContaining(figures));
  }
});
