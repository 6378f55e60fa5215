import { bodiesOf, type Program, type Step } from '../program.js';

/** Every program that is one simplification away, the largest simplifications first. */
export function* smallerPrograms(program: Program): Generator<Program> {
  for (const index of program.keys()) yield program.toSpliced(index, 1);
  for (const [index, step] of program.entries()) {
    for (const body of bodiesOf(step)) yield program.toSpliced(index, 1, ...body);
  }
  for (const [index, step] of program.entries()) {
    for (const smaller of smallerSteps(step)) yield program.with(index, smaller);
  }
}

function* smallerSteps(step: Step): Generator<Step> {
  if (step.kind === 'concurrent') {
    const { branches } = step;
    for (const [index, branch] of branches.entries()) {
      if (branches.length > 2) yield { ...step, branches: branches.toSpliced(index, 1) };
      for (const smaller of smallerPrograms(branch)) yield { ...step, branches: branches.with(index, smaller) };
    }
  } else if ('body' in step) {
    for (const body of smallerPrograms(step.body)) yield { ...step, body };
  }
  if (step.kind === 'write' || step.kind === 'bad-write') yield { ...step, via: 'insert' };
  if (step.kind === 'bad-write') yield { id: step.id, kind: 'throw' };
  if (step.kind === 'detached') yield { ...step, start: 'now' };
}
