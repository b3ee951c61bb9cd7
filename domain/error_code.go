package domain

import "fmt"

// A Code identifies an error, so that clients can translate or handle it. Codes are part of the API: existing codes
// keep their meaning, and new ones may be added. An error without its own code uses [Kind.Code].
type Code string

// Error codes for a request as a whole.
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

	CodeSecondFactorRequired Code = "second_factor_required"
	CodeSecondFactorInvalid  Code = "second_factor_invalid"

	CodeForbidden        Code = "forbidden"
	CodeOtherOrigin      Code = "origin_not_allowed"
	CodeCSRFNeeded       Code = "csrf_token_required"
	CodeCSRFInvalid      Code = "csrf_token_invalid"
	CodeAccountDisabled  Code = "account_disabled"
	CodeKeyPaused        Code = "key_paused"
	CodeProviderRequired Code = "provider_required"
	CodeSuspended        Code = "account_suspended"
	CodeSanctioned       Code = "sanctioned"
	CodeSignUpsClosed    Code = "signups_closed"
	CodeNotApproved      Code = "not_approved"
	CodeNotAuthor        Code = "not_the_author"
	CodeThreadLocked     Code = "thread_locked"
	CodeOwnCase          Code = "own_case"
	CodePersonNeeded     Code = "person_required"
	CodeOtherSpace       Code = "other_space"

	CodeStaffSecondFactor Code = "staff_second_factor_required"

	CodeTicketClosed    Code = "ticket_closed"
	CodeTicketOpen      Code = "ticket_open"
	CodeTicketClaimed   Code = "ticket_claimed"
	CodeAppealed        Code = "already_appealed"
	CodeNothingToAppeal Code = "nothing_to_appeal"
	CodeUndoTooLate     Code = "undo_too_late"
	CodeVerified        Code = "already_verified"
)

// Error codes for individual fields.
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

// CodeMeaning documents an error code.
type CodeMeaning struct {
	Code    Code
	Kind    Kind // the kind of the errors with this code
	Meaning string
}

// codes lists every error code, in the order in which a request can encounter them.
var codes = [...]CodeMeaning{
	{CodeUnauthorized, Unauthorized, "Authentication is required: the request has no valid token or session cookie."},
	{CodeTokenExpired, Unauthorized,
		"The access token has expired. Use the refresh token to get a new one, then retry the request."},
	{CodeTokenInvalid, Unauthorized, "The access token is malformed or was not issued by this server."},
	{CodeSessionEnded, Unauthorized,
		"The session has ended because the user signed out, changed their password or was disabled. Sign in again."},
	{CodeRefreshInvalid, Unauthorized, "The refresh token is no longer valid. Sign in again."},
	{CodeWrongPassword, Unauthorized, "Incorrect email address or password."},
	{CodeProofNeeded, Unauthorized, "This action requires a recent proof of identity. Reauthenticate or sign in again."},
	{CodeSecondFactorRequired, Unauthorized,
		"The account uses two-factor authentication. Repeat the request with a TOTP or recovery code in `code`."},
	{CodeSecondFactorInvalid, Unauthorized, "The TOTP or recovery code is incorrect or has already been used."},
	{CodeAssertionInvalid, Unauthorized, "The single sign-on JWT is not valid. The message gives the reason."},
	{CodeAssertionUsed, Unauthorized, "The single sign-on JWT has already been used. Each JWT can be used only once."},
	{CodeKeyMistyped, Unauthorized, "The API key is malformed: a character is wrong or missing."},
	{CodeKeyUnknown, Unauthorized,
		"The API key is well formed, but this server does not recognize it. An operator may have revoked it."},
	{CodeKeyExpired, Unauthorized, "The API key has expired."},
	{CodeForbidden, Forbidden, "The user does not have permission to do this."},
	{CodeStaffSecondFactor, Forbidden,
		"The site requires two-factor authentication for staff, and this session has not passed a second factor."},
	{CodeNotAuthor, Forbidden, "Only the author or a moderator can do this."},
	{CodeThreadLocked, Forbidden, "The thread is locked. Only moderators can comment or edit in it."},
	{CodeOwnCase, Forbidden, "Moderators cannot review their own content or appeals against their own decisions."},
	{CodePersonNeeded, Forbidden, "This operation requires a signed-in user and cannot be called with an API key."},
	{CodeOtherSpace, Forbidden, "The API key or access token is restricted to a different space."},
	{ScopeJudge.Lacking(), Forbidden, "The API key does not have the judge scope."},
	{ScopeRead.Lacking(), Forbidden, "The API key does not have the read scope."},
	{ScopeWrite.Lacking(), Forbidden, "The API key does not have the write scope."},
	{ScopeModerate.Lacking(), Forbidden, "The API key does not have the moderate scope."},
	{ScopeRules.Lacking(), Forbidden, "The API key does not have the rules scope."},
	{ScopeEvents.Lacking(), Forbidden, "The API key does not have the events scope."},
	{ScopeSpaces.Lacking(), Forbidden, "The API key does not have the spaces scope."},
	{CodeAccountDisabled, Forbidden, "An operator has disabled the account."},
	{CodeKeyPaused, Forbidden, "The API key is paused, because its holder has left. An operator can adopt or rotate it."},
	{CodeProviderRequired, Forbidden, "The account has to sign in at its identity provider."},
	{CodeSuspended, Forbidden, "A moderator has suspended the user, who cannot post until the suspension ends."},
	{CodeSanctioned, Forbidden, "The user is muted, or is banned from this space."},
	{CodeSignUpsClosed, Forbidden, "Sign-ups are closed, or need a valid invitation."},
	{CodeNotApproved, Forbidden, "The user's sign-up is waiting for approval, or was rejected."},
	{CodeOtherOrigin, Forbidden, "The request comes from an origin that is not listed in the cors.origins setting."},
	{CodeCSRFNeeded, Forbidden, "A request that uses the session cookie requires the X-CSRF-Token header."},
	{CodeCSRFInvalid, Forbidden, "The X-CSRF-Token header does not match this session. Request a new token."},
	{CodeInvalidRequest, Invalid, "One or more fields are invalid. `errors` lists each field with its own code."},
	{CodeBadRequest, BadRequest, "The request is malformed."},
	{CodeInvalidJSON, BadRequest, "The body is not valid JSON."},
	{CodeNotFound, NotFound, "The resource does not exist, or the user does not have permission to see it."},
	{CodeChanged, Precondition, "The resource has changed since you fetched it. Fetch it again."},
	{CodeMatchNeeded, Required, "The request requires an If-Match header."},
	{CodeKeyReused, Reused, "The Idempotency-Key was already used with a different request body."},
	{CodeRevisionReused, Reused,
		"The item's ID and revision were already used for different content. Submit the content as a new revision."},
	{CodeTooLarge, TooLarge, "The request body exceeds the size limit."},
	{CodeMedia, Unsupported, "This endpoint does not support the media type of the request body."},
	{CodeConflict, Conflict, "The request conflicts with the current state of the resource."},
	{CodeTicketClosed, Conflict, "The ticket is closed."},
	{CodeTicketOpen, Conflict, "The ticket is still open and has no decision yet."},
	{CodeTicketClaimed, Conflict, "Another moderator has claimed the ticket."},
	{CodeAppealed, Conflict, "This content has already been appealed."},
	{CodeNothingToAppeal, Conflict, "Only rejected or removed content can be appealed."},
	{CodeUndoTooLate, Conflict, "The time limit for undoing the decision has passed."},
	{CodeVerified, Conflict, "The email address is already verified."},
	{CodeLimited, Limited, "Too many requests. Retry after the number of seconds in the Retry-After header."},
	{CodeManyStreams, Limited, "The session has too many open event streams."},
	{CodeBusy, Unavailable, "The server is busy. The request had no effect and can be retried."},
	{CodeFull, Unavailable, "The server is out of disk space. The request had no effect. Reads still work."},
	{CodeOutcomeUnknown, Unavailable,
		"The request may or may not have taken effect. Retry it with the same Idempotency-Key."},
	{CodeUnavailable, Unavailable,
		"The server is temporarily unavailable. Retry the request with the same Idempotency-Key."},
	{CodeInternal, Internal, "An internal server error occurred."},

	{CodeRequired, OK, "The field is required."},
	{CodeTooLong, OK, "The value is longer than the maximum length."},
	{CodeTooShort, OK, "The value is shorter than the minimum length."},
	{CodeWrongType, OK, "The value has the wrong JSON type."},
	{CodeUnknown, OK, "The field is not recognized."},
	{CodeTaken, OK, "The value is already in use."},
	{CodeWeak, OK, "The password is too common."},
	{CodeReserved, OK, "The name could be mistaken for the site's name or a moderator's."},
	{CodeNotYours, OK, "The password is incorrect."},
	{CodeLinkOver, OK, "The token in the emailed link is no longer valid."},
	{CodeCursorInvalid, OK, "The cursor belongs to a different list, filter or user."},
	{CodeInvalid, OK, "The value is not valid. The message describes the accepted values."},
}

// Codes describes every error code, with request codes before field codes. Field codes have the kind OK.
func Codes() []CodeMeaning { return codes[:] }

// Kind returns the kind of the errors with this code, or Internal if the code is unknown.
func (c Code) Kind() Kind {
	for i := range codes {
		if codes[i].Code == c {
			return codes[i].Kind
		}
	}
	return Internal
}

// Code returns the default code for errors of this kind.
func (k Kind) Code() Code {
	if int(k) < len(kindCodes) {
		return kindCodes[k]
	}
	return CodeInternal
}

var kindCodes = [...]Code{
	Internal:     CodeInternal,
	BadRequest:   CodeBadRequest,
	Invalid:      CodeInvalidRequest,
	NotFound:     CodeNotFound,
	Unauthorized: CodeUnauthorized,
	Forbidden:    CodeForbidden,
	Conflict:     CodeConflict,
	Precondition: CodeChanged,
	TooLarge:     CodeTooLarge,
	Unavailable:  CodeUnavailable,
	Reused:       CodeKeyReused,
	Limited:      CodeLimited,
	Unsupported:  CodeMedia,
	Required:     CodeMatchNeeded,
}

// Errorf returns an error with this code, its kind and a user-facing message.
func (c Code) Errorf(format string, args ...any) error {
	return &Error{Kind: c.Kind(), Code: c, Msg: fmt.Sprintf(format, args...)}
}

// Field returns an Invalid error for one field, which gets this code.
func (c Code) Field(field, format string, args ...any) error {
	return &Error{
		Kind:   Invalid,
		Msg:    "The request is not valid.",
		Fields: []FieldError{{fmt.Sprintf(format, args...), field, c}},
	}
}
