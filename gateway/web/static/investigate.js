// @ts-check
// Copies the unchecked results into the search form and into the links that refine the search, so that they stay
// unchecked on the next page. Makes "Today" and "Yesterday" mean the days of the reader's time zone.
(() => {
  "use strict";

  function keepSpared() {
    const field = document.getElementById("spared");
    if (!(field instanceof HTMLInputElement)) return;
    const spared = new Set(field.value.split(" ").filter(Boolean));
    for (const box of document.getElementById("matches")?.querySelectorAll("input") ?? []) {
      if (box.name !== "id") continue;
      if (box.checked) spared.delete(box.value);
      else spared.add(box.value);
    }
    field.value = [...spared].join(" ");
    for (const link of document.querySelectorAll('#results a[href^="/moderation/investigate?"]')) {
      const url = new URL(link.getAttribute("href") ?? "", location.href);
      if (field.value) url.searchParams.set("except", field.value);
      else url.searchParams.delete("except");
      link.setAttribute("href", url.pathname + url.search + url.hash);
    }
  }

  /** @param {number} daysAgo */
  function midnight(daysAgo) {
    const now = new Date();
    return new Date(now.getFullYear(), now.getMonth(), now.getDate() - daysAgo).toISOString();
  }

  function localizeDays() {
    for (const link of document.querySelectorAll("a[data-days-ago]")) {
      const daysAgo = Number(link.getAttribute("data-days-ago"));
      const url = new URL(link.getAttribute("href") ?? "", location.href);
      url.searchParams.set("from", midnight(daysAgo));
      url.searchParams.set("to", midnight(daysAgo - 1));
      link.setAttribute("href", url.pathname + url.search);
    }
  }
  localizeDays();
  document.addEventListener("htmx:afterSettle", localizeDays);

  // "Select none" also leaves out the matches on other pages.
  document.addEventListener("click", ({target}) => {
    if (!(target instanceof HTMLButtonElement && target.dataset.select)) return;
    for (const box of target.form?.querySelectorAll("input") ?? []) {
      if (box.name === "id" || box.name === "rest") box.checked = target.dataset.select === "all";
    }
  });

  // Browsers restore checkboxes after Back without a change event. Enter and Space also cause a click.
  document.addEventListener("click", keepSpared);
})();
