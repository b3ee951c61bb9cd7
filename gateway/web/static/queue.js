// @ts-check
// Keeps the queue where it was on the screen after a decision in one of its rows. Without this file, the URL's fragment
// still brings the next row into view. Also handles the button that selects all rows.
(() => {
  "use strict";
  const key = "queue-top";
  const listTop = () => document.getElementById("waiting")?.getBoundingClientRect().top ?? 0;

  document.addEventListener("submit", ({submitter}) => {
    if (submitter?.closest("#waiting .verdict")) sessionStorage.setItem(key, String(listTop()));
  });

  document.addEventListener("click", ({target}) => {
    if (!(target instanceof HTMLButtonElement) || target.id !== "select-all") return;
    for (const box of target.form?.querySelectorAll("input") ?? []) {
      if (box.name === "id") box.checked = true;
    }
  });

  const before = sessionStorage.getItem(key);
  sessionStorage.removeItem(key);
  if (before === null || !document.querySelector("#notice form")) return;

  const restore = () => scrollBy({top: listTop() - Number(before), behavior: "instant"});
  restore();
  addEventListener("pageshow", restore, {once: true}); // browsers can scroll to the fragment until the page has loaded
})();
