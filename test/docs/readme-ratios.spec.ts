import { describe, expect, it } from 'vitest';
import { pages } from './pages.js';

const PEERS = /graphile-worker|pg-boss|pg-transactional-outbox|nestjs-outbox/;

interface Line {
  readonly target: string;
  readonly line: string;
  readonly ratio: string;
  readonly bound: string;
  readonly outcome: string;
}

describe('the ratios of the README', () => {
  const stated = statedLines();
  const measured = measuredLines();

  it('are those of docs/performance.md, with their bounds and outcomes', () => {
    expect(stated.length).toBeGreaterThan(8);
    for (const line of stated) {
      expect(measured, `${line.target}: ${line.line}`).toContainEqual(line);
    }
  });

  it('leave out nothing that was missed against another package', () => {
    const missed = measured.filter(({ line, outcome }) => PEERS.test(line) && outcome === '**missed**');
    expect(missed.length).toBeGreaterThan(0);
    for (const line of missed) expect(stated).toContainEqual(line);
  });
});

function statedLines(): Line[] {
  const readme = pages().get('README.md') ?? '';
  const [, table = ''] = /<!-- ratios.*?-->([\s\S]*?)<!-- end -->/.exec(readme) ?? [];
  return rowsOf(table).map(([, target = '', line = '', ratio = '', bound = '', outcome = '']) => ({
    target,
    line,
    ratio,
    bound,
    outcome,
  }));
}

function measuredLines(): Line[] {
  const sections = (pages().get('docs/performance.md') ?? '').split(/^#{2,3} /m);
  return sections.flatMap((section) => {
    const [, target = ''] = /^([\w-]+):/.exec(section) ?? [];
    return rowsOf(section)
      .filter((cells) => cells.length >= 4)
      .map(([line = '', , , ratio = '', bound = '', outcome = '']) => ({ target, line, ratio, bound, outcome }));
  });
}

/** The rows of all tables, without their heads. */
function rowsOf(text: string): string[][] {
  return text
    .split('\n')
    .filter((row, index, rows) => row.startsWith('|') && !row.startsWith('| -') && !rows[index + 1]?.startsWith('| -'))
    .map((row) =>
      row
        .split('|')
        .slice(1, -1)
        .map((cell) => cell.trim()),
    );
}
