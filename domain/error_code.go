package domain

import "fmt"

// A Code names a refusal for programs, which translate it or act on it. Codes are part of the API: one stays with its meaning for ever, and others
// may come. A refusal without one of its own has that of its [Kind].
type Code string

// Codes of requests.
const (
	CodeInternal       Code = "internal_error"
	CodeBadRequest     Code = "bad_request"
	CodeInvalidRequest Code = "invalid_request"
	CodeInvalidJSON    Code = "invalid_json"
	CodeNotFound       Code = "not_found"
	CodeTooLarge       Code = "too_large"
	CodeMedia          Code = "unsupported_media_type"
	CodeKeyReused      Code = "idempotency_key_reused"
	CodeRevisionReused Code = "revision_reused"
	CodeMatchNeeded    Code = "if_match_required"
	CodeChanged        Code = "version_conflict"
	CodeConflict       Code = "conflict"

	CodeLimited        Code = "rate_limited"
	CodeManyStreams    Code = "too_many_streams"
	CodeUnavailable    Code = "unavailable"
	CodeBusy           Code = "busy"
	CodeOutcomeUnknown Code = "outcome_unknown"
	CodeFull           Code = "disk_full"

	CodeUnauthorized     Code = "authentication_required"
	CodeTokenExpired     Code = "token_expired"
	CodeTokenInvalid     Code = "token_invalid"
	CodeSessionEnded     Code = "session_ended"
	CodeWrongPassword    Code = "wrong_credentials"
	CodeProofNeeded      Code = "recent_password_required"
	CodeRefreshInvalid   Code = "refresh_token_invalid"
	CodeAssertionInvalid Code = "assertion_invalid"
	CodeAssertionUsed    Code = "assertion_used"
	CodeKeyMistyped      Code = "key_mistyped"
	CodeKeyUnknown       Code = "key_unknown"
	CodeKeyExpired       Code = "key_expired"

	CodeForbidden       Code = "forbidden"
	CodeOtherOrigin     Code = "origin_not_allowed"
	CodeCSRFNeeded      Code = "csrf_token_required"
	CodeCSRFInvalid     Code = "csrf_token_invalid"
	CodeAccountDisabled Code = "account_disabled"
	CodeSuspended       Code = "account_suspended"
	CodeNotAuthor       Code = "not_the_author"
	CodeOwnCase         Code = "own_case"
	CodePersonNeeded    Code = "person_required"
	CodeOtherSpace      Code = "other_space"

	CodeTicketClosed    Code = "ticket_closed"
	CodeTicketOpen      Code = "ticket_open"
	CodeTicketClaimed   Code = "ticket_claimed"
	CodeAppealed        Code = "already_appealed"
	CodeNothingToAppeal Code = "nothing_to_appeal"
	CodeUndoTooLate     Code = "undo_too_late"
	CodeVerified        Code = "already_verified"
)

// Codes of fields.
const (
	CodeInvalid       Code = "invalid"
	CodeRequired      Code = "required"
	CodeTooLong       Code = "too_long"
	CodeTooShort      Code = "too_short"
	CodeWrongType     Code = "wrong_type"
	CodeUnknown       Code = "unknown"
	CodeTaken         Code = "taken"
	CodeWeak          Code = "too_common"
	CodeReserved      Code = "reserved"
	CodeNotYours      Code = "wrong_password"
	CodeLinkOver      Code = "link_expired"
	CodeCursorInvalid Code = "cursor_invalid"
)

// CodeMeaning says what a code stands for.
type CodeMeaning struct {
	Code    Code
	Kind    Kind // of the refusals that have it
	Meaning string
}

// codes are all that there are, in the order in which one meets them.
var codes = [...]CodeMeaning{
	{CodeUnauthorized, Unauthorized, "Nobody is signed in: the request has no token and no cookie that is good."},
	{CodeTokenExpired, Unauthorized, "The access token is too old. Get the next one with the refresh token, and send the request again."},
	{CodeTokenInvalid, Unauthorized, "The access token is not one of this server's."},
	{CodeSessionEnded, Unauthorized, "The session is over: its user signed out, changed the password, or was disabled. Sign in again."},
	{CodeRefreshInvalid, Unauthorized, "The refresh token is not good any more. Sign in again."},
	{CodeWrongPassword, Unauthorized, "The e-mail address or the password is wrong."},
	{CodeProofNeeded, Unauthorized, "The password was given too long ago for this. Sign in again."},
	{CodeAssertionInvalid, Unauthorized, "What an app says about its user cannot be believed; the message says why."},
	{CodeAssertionUsed, Unauthorized, "The app's assertion was used before: each is good once."},
	{CodeKeyMistyped, Unauthorized, "A character of the program's key is wrong or missing."},
	{CodeKeyUnknown, Unauthorized, "The program's key is whole, but not one of this server's: an operator has ended it."},
	{CodeKeyExpired, Unauthorized, "The program's key has expired."},
	{CodeForbidden, Forbidden, "This user may not do this."},
	{CodeNotAuthor, Forbidden, "Only the author may do this, or a moderator."},
	{CodeOwnCase, Forbidden, "Moderators do not decide about their own texts and decisions."},
	{CodePersonNeeded, Forbidden, "No program's key will do here: a person has to sign in."},
	{CodeOtherSpace, Forbidden, "The program's key is for another space."},
	{ScopeJudge.Lacking(), Forbidden, "The program's key lacks the scope judge."},
	{ScopeRead.Lacking(), Forbidden, "The program's key lacks the scope read."},
	{ScopeWrite.Lacking(), Forbidden, "The program's key lacks the scope write."},
	{ScopeModerate.Lacking(), Forbidden, "The program's key lacks the scope moderate."},
	{ScopeRules.Lacking(), Forbidden, "The program's key lacks the scope rules."},
	{ScopeEvents.Lacking(), Forbidden, "The program's key lacks the scope events."},
	{CodeAccountDisabled, Forbidden, "An operator has disabled the account."},
	{CodeSuspended, Forbidden, "A moderator has suspended the user, who cannot write until that ends."},
	{CodeOtherOrigin, Forbidden, "The request comes from a page of another origin, which the setting cors.origins does not name."},
	{CodeCSRFNeeded, Forbidden, "A request with the session cookie needs the header X-CSRF-Token."},
	{CodeCSRFInvalid, Forbidden, "The X-CSRF-Token is not this session's. Get a new one."},
	{CodeInvalidRequest, Invalid, "Fields are at fault; `errors` names each, with a code of its own."},
	{CodeBadRequest, BadRequest, "The request is malformed."},
	{CodeInvalidJSON, BadRequest, "The body is not valid JSON."},
	{CodeNotFound, NotFound, "There is nothing of that name, or this user may not see it."},
	{CodeChanged, Precondition, "Somebody has changed the item since it was read. Read it again."},
	{CodeMatchNeeded, Required, "The request needs If-Match."},
	{CodeKeyReused, Reused, "The Idempotency-Key was used with another body."},
	{CodeRevisionReused, Reused, "The item's id and revision were used for other content. Send it as a new revision."},
	{CodeTooLarge, TooLarge, "The body is larger than it may be."},
	{CodeMedia, Unsupported, "The body has another media type than is taken here."},
	{CodeConflict, Conflict, "The request contradicts what is stored."},
	{CodeTicketClosed, Conflict, "The ticket is closed."},
	{CodeTicketOpen, Conflict, "The ticket is open: there is no decision yet."},
	{CodeTicketClaimed, Conflict, "Another moderator has claimed the ticket."},
	{CodeAppealed, Conflict, "There was an appeal about this text already."},
	{CodeNothingToAppeal, Conflict, "Only a text that was rejected can be appealed for."},
	{CodeUndoTooLate, Conflict, "The time to take a decision back is over."},
	{CodeVerified, Conflict, "The e-mail address is verified already."},
	{CodeLimited, Limited, "Too many requests. Wait as long as Retry-After says."},
	{CodeManyStreams, Limited, "The session listens too many times at once."},
	{CodeBusy, Unavailable, "The server is busy. Nothing has happened: send the request again."},
	{CodeFull, Unavailable, "The server has no room to store anything. Nothing has happened; reading goes on."},
	{CodeOutcomeUnknown, Unavailable, "Whether the request took effect is unknown: send it again with the same Idempotency-Key."},
	{CodeUnavailable, Unavailable, "The server cannot answer at the moment. Send the request again with the same Idempotency-Key."},
	{CodeInternal, Internal, "Something went wrong on the server's side."},

	{CodeRequired, OK, "The field must have a value."},
	{CodeTooLong, OK, "The value has more characters than it may have."},
	{CodeTooShort, OK, "The value has fewer characters than it must have."},
	{CodeWrongType, OK, "The value has another type in JSON."},
	{CodeUnknown, OK, "There is no such field."},
	{CodeTaken, OK, "Somebody else has the value already."},
	{CodeWeak, OK, "The password is one that everybody tries first."},
	{CodeReserved, OK, "The name looks like the site's own, or a moderator's."},
	{CodeNotYours, OK, "This is not the user's password."},
	{CodeLinkOver, OK, "The token of the mailed link is not good any more."},
	{CodeCursorInvalid, OK, "The cursor is of another list, filter or user."},
	{CodeInvalid, OK, "The value is not one that is taken here; the message says which are."},
}

// Codes returns what every code means, those of requests first. Codes of fields have the kind OK.
func Codes() []CodeMeaning { return codes[:] }

// Kind returns the kind of the refusals that have a code.
func (c Code) Kind() Kind {
	for i := range codes {
		if codes[i].Code == c {
			return codes[i].Kind
		}
	}
	return Internal
}

// Code returns what refusals of a kind have that have no code of their own.
func (k Kind) Code() Code {
	if int(k) < len(kindCodes) {
		return kindCodes[k]
	}
	return CodeInternal
}

var kindCodes = [...]Code{Internal: CodeInternal, BadRequest: CodeBadRequest, Invalid: CodeInvalidRequest, NotFound: CodeNotFound,
	Unauthorized: CodeUnauthorized, Forbidden: CodeForbidden, Conflict: CodeConflict, Precondition: CodeChanged, TooLarge: CodeTooLarge,
	Unavailable: CodeUnavailable, Reused: CodeKeyReused, Limited: CodeLimited, Unsupported: CodeMedia, Required: CodeMatchNeeded}

// Errorf makes a refusal of the code's kind with a sentence for people.
func (c Code) Errorf(format string, args ...any) error {
	return &Error{Kind: c.Kind(), Code: c, Msg: fmt.Sprintf(format, args...)}
}

// Field makes an Invalid error about one field.
func (c Code) Field(field, format string, args ...any) error {
	return &Error{Kind: Invalid, Msg: "The request is not valid.", Fields: []FieldError{{fmt.Sprintf(format, args...), field, c}}}
}
