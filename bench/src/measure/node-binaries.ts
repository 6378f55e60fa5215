import { execFileSync } from 'node:child_process';

export interface NodeBinary {
  readonly path: string;
  /** Such as 24.1.0. */
  readonly version: string;
}

/** The running Node, and that of BENCH_OTHER_NODE. */
export function nodeBinaries(): NodeBinary[] {
  const { BENCH_OTHER_NODE: other } = process.env;
  return [process.execPath, ...(other ? [other] : [])].map((path) => ({
    path,
    version: execFileSync(path, ['--print', 'process.versions.node'], { encoding: 'utf8' }).trim(),
  }));
}

export function nodesNote(nodes: readonly NodeBinary[]): string {
  return `Measured with Node ${nodes.map(({ version }) => version).join(' and ')}. \`BENCH_OTHER_NODE\` names a second Node binary to measure.`;
}
