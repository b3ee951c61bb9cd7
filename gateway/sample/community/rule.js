// This script stops members who mention a deposit,
// and misses the scammers who ask for a voucher.
//
// 1. In the list below, replace deposit with voucher.
// 2. Choose Backtest to see what it would hold and release.
// 3. Choose Save version, and then activate it.
const risky = ["deposit", "wire transfer"]

/** @type {import("ticketing").Rule} */
export default function (item) {
  const text = item.text.toLowerCase()
  const found = risky.find((phrase) => text.includes(phrase))
  if (!found) return

  return { action: "hold", detail: `It mentions “${found}”.` }
}
