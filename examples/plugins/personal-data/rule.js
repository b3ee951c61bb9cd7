import { config } from "ticketing"

// Digits, with up to two separators between any two of them.
const NUMBER = /\+?\(?\d(?:[ ().-]{0,2}\d){6,}/g

// A country code, an area code in parentheses, a North American number, or a national number that starts with 0.
const PHONE = /^(?:\+[1-9]|\(\d{2,5}\)|(?:1[ .-])?\d{3}([ .-])\d{3}\1\d{4}$|0[1-9]\d{1,3}[ -]?\d{3})/

/**
 * Reports whether digits have the length, the first digit and the Luhn checksum of a payment card number.
 * @param {string} digits
 */
function isCard(digits) {
	if (!/^[2-6]\d{13,18}$/.test(digits)) return false
	let sum = 0
	for (let i = 0; i < digits.length; i++) {
		const value = Number(digits[digits.length - 1 - i]) * (i % 2 + 1)
		sum += value > 9 ? value - 9 : value
	}
	return sum % 10 === 0
}

/**
 * Rejects content with a payment card number, and holds or flags content with a phone number.
 * @type {import("ticketing").Rule}
 */
export default function (item) {
	let hasPhone = false
	for (const number of `${item.title}\n${item.text}`.match(NUMBER) ?? []) {
		const digits = number.replace(/\D/g, "")
		// An expiry date or a security code may follow the usual 16 digits.
		if (isCard(digits) || /^(?:\d{4}[ -]?){4}[ -]\d/.test(number) && isCard(digits.slice(0, 16))) {
			return { action: "reject", labels: ["card-number"], detail: "Please remove the card number." }
		}
		hasPhone ||= digits.length >= 9 && digits.length <= 15 && PHONE.test(number)
	}
	if (!hasPhone) return
	return { action: config.phone_action ?? "hold", labels: ["phone-number"], detail: "This contains a phone number." }
}
