/** How long comments are collected for one request, in milliseconds. The email about a reply waits five seconds. */
const batchDelay = 1500;

/**
 * Returns an observer that marks comments as read once they are on screen, so that no email is sent about them.
 * @param {import("./thread.js").Thread} thread
 */
export function readObserver(thread) {
  /** @type {Set<string>} */
  const seen = new Set();
  let upTo = "";
  const send = () => {
    thread.api.markRead(thread.data?.thread?.id ?? "", {upTo, commentIds: [...seen]}).catch(() => {});
    seen.clear();
  };
  return new IntersectionObserver((entries, observer) => {
    for (const {target} of entries.filter((entry) => entry.isIntersecting)) {
      observer.unobserve(target);
      const view = thread.tree.views.get(target.parentElement?.dataset.id ?? "");
      if (!view?.row.readUpTo) continue;
      if (!seen.size) setTimeout(send, batchDelay);
      seen.add(view.id);
      upTo = view.row.readUpTo;
      delete view.row.readUpTo;
    }
  });
}
