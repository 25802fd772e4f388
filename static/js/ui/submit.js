// Stands in for `requestSubmit`, which Safari has only since 16.

/** For a form whose `submit` event a script handles. @param {HTMLFormElement} form */
export function submit(form) {
  if (form.noValidate || form.reportValidity()) {
    form.dispatchEvent(new Event("submit", { bubbles: true, cancelable: true }));
  }
}
