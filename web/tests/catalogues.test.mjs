// The catalogues are whole, and their check finds each kind of mistake.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { problems } from '../catalogues.mjs';
import { model } from './model.mjs';

test('every language has every message that the code uses', () => {
  assert.deepEqual(problems(), []);
});

test('a message that is missing, unused, double, malformed or has other variables is named', () => {
  const en = 'hello = Hello { $name }\nbye = Bye\nold = Old\nerror-busy = Busy\n';
  const de = 'hello = Hallo { $wer }\nold = Alt\nold = Alt\nerror-busy = Besetzt\nbroken = {\n';
  const source = ["t('hello', { name }); t('bye'); t('new'); t(`error-$", '{code}`);'].join('');
  assert.deepEqual(problems({ en, de }, source), [
    'de: old is there twice',
    'de: not Fluent: broken = {',
    'de: hello has other variables than in English',
    'de: bye is missing',
    'en: new is missing',
    'en: old is not used',
  ]);
});

test('the first of the browser’s languages that has a catalogue is chosen', async () => {
  const { bestLanguage } = await model('words');
  assert.equal(bestLanguage(['fr-CH', 'DE-ch', 'en']), 'de');
  assert.equal(bestLanguage(['en-GB', 'de']), 'en');
  assert.equal(bestLanguage(['ja', 'constructor']), 'en');
});
