// Converts an author's HEIC photo before its form is sent.
import { convertHeic, heicFiles } from './heic/convert';
import { find } from './page/dom';

async function submit(form: HTMLFormElement, input: HTMLInputElement): Promise<void> {
  const button = find<HTMLButtonElement>('button', form);
  const converted = new DataTransfer();
  button.disabled = true;
  for (const file of input.files ?? []) converted.items.add((await convertHeic(file)).file);
  button.disabled = false;
  input.files = converted.files;
  form.submit();
}

for (const form of document.querySelectorAll<HTMLFormElement>('form.terms-photo')) {
  const input = find<HTMLInputElement>('[type=file]', form);
  input.accept += `,${heicFiles}`;
  form.addEventListener('submit', event => {
    event.preventDefault();
    void submit(form, input);
  });
}
