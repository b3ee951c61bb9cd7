// Package review tests tickets, reports, sanctions, legal notices, raids, recalls, investigations and the audit log
// against an in-process server.
package review
