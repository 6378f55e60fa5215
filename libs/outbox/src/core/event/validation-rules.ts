import type { MetadataStorage } from 'class-validator';

type Rules = ReturnType<MetadataStorage['getTargetValidationMetadatas']>;

/**
 * Returns the own and inherited class-validator rules of a class, without loading that package. Its decorators record
 * rules in a global registry, which all of its copies share. If there is no registry, no class has a rule.
 */
export function validationRulesOf(target: NewableFunction): Rules {
  const registry: MetadataStorage | undefined = Reflect.get(globalThis, 'classValidatorMetadataStorage');
  return registry?.getTargetValidationMetadatas(target, '', false, false) ?? [];
}
