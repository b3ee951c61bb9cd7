<?php
/**
 * The checks of new and edited comments.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

use WP_Comment;
use WP_Error;

/**
 * Checks a comment before WordPress stores it, so that a held comment is never public, even briefly.
 */
final class Submissions {
	/**
	 * The hook priority. Other filters, such as Akismet, have given their verdict by then.
	 */
	private const LAST = 9999;

	/**
	 * The connection.
	 *
	 * @var Connection
	 */
	private Connection $connection;

	/**
	 * The server's API.
	 *
	 * @var Moderation_Api
	 */
	private Moderation_Api $api;

	/**
	 * The observer of status changes.
	 *
	 * @var Decisions
	 */
	private Decisions $decisions;

	/**
	 * The items of the comments that are about to be inserted, by submission key.
	 *
	 * @var array<string, Item>
	 */
	private array $unsaved = array();

	/**
	 * Creates the checks.
	 *
	 * @param Connection     $connection The connection.
	 * @param Moderation_Api $api        The server's API.
	 * @param Decisions      $decisions  The observer of status changes.
	 */
	public function __construct( Connection $connection, Moderation_Api $api, Decisions $decisions ) {
		$this->connection = $connection;
		$this->api        = $api;
		$this->decisions  = $decisions;
	}

	/**
	 * Registers the hooks.
	 */
	public function register(): void {
		add_filter( 'pre_comment_approved', array( $this, 'filter_status' ), self::LAST, 2 );
		add_filter( 'rest_pre_insert_comment', array( $this, 'filter_rest_comment' ), self::LAST );
		add_action( 'wp_insert_comment', array( $this, 'save_item' ), 1, 2 );
		add_filter( 'wp_update_comment_data', array( $this, 'filter_edit' ), self::LAST, 2 );
	}

	/**
	 * Checks a comment from the comment form or XML-RPC, a pingback or a trackback.
	 *
	 * @param int|string|WP_Error  $approved The status so far.
	 * @param array<string, mixed> $data     The comment's fields, slashed.
	 * @return int|string|WP_Error
	 */
	public function filter_status( $approved, array $data ) {
		$comment = self::comment_from( (array) wp_unslash( $data ) );
		if ( $approved instanceof WP_Error || ! Coverage::includes( $comment ) ) {
			return $approved;
		}
		$item = $this->item_for( $comment, is_string( $approved ) ? $approved : (string) (int) $approved );

		// The REST API and newer versions of WordPress also run this filter before they sanitize the comment. The check
		// waits for the final text. If no later call brings it, the next sync checks the comment.
		if ( empty( $data['filtered'] ) ) {
			return $approved;
		}
		$this->check( $item, $comment );
		if ( $item->status() === $item->site_status ) {
			return $approved;
		}
		return 'spam' === $item->status() ? 'spam' : 0;
	}

	/**
	 * Checks a comment from the REST API, where Akismet gives its verdict after pre_comment_approved.
	 *
	 * @param array<string, mixed>|WP_Error $data The comment's fields, not slashed or sanitized.
	 * @return array<string, mixed>|WP_Error
	 */
	public function filter_rest_comment( $data ) {
		if ( ! is_array( $data ) ) {
			return $data;
		}
		$data['comment_approved'] = $this->filter_status( $data['comment_approved'] ?? 1, wp_filter_comment( (array) wp_slash( $data ) ) );
		return $data;
	}

	/**
	 * Stores the item of a comment that was just inserted.
	 *
	 * @param int|string $comment_id The comment's ID.
	 * @param WP_Comment $comment    The comment.
	 */
	public function save_item( $comment_id, WP_Comment $comment ): void {
		$key  = self::submission_key( $comment );
		$item = $this->unsaved[ $key ] ?? null;
		if ( null !== $item ) {
			unset( $this->unsaved[ $key ] );
			$item->comment_id = (int) $comment_id;
			$item->save();
		}
	}

	/**
	 * Checks an edit as a new revision. An edit can unpublish a comment, but never publishes it.
	 *
	 * @param array<string, mixed>|WP_Error $data     The new fields, not slashed.
	 * @param array<string, mixed>          $previous The stored fields, slashed.
	 * @return array<string, mixed>|WP_Error
	 */
	public function filter_edit( $data, array $previous ) {
		if ( ! is_array( $data ) ) {
			return $data;
		}
		$comment = self::comment_from( $data );
		$before  = self::comment_from( (array) wp_unslash( $previous ) );
		if ( self::checked_fields( $comment ) === self::checked_fields( $before ) ) {
			return $data;
		}
		$trashed = 'post-trashed' === $comment->comment_approved;
		if ( $trashed ) { // The status that counts is the one that WordPress will restore.
			$statuses                  = (array) get_post_meta( (int) $comment->comment_post_ID, '_wp_trash_meta_comments_status', true );
			$comment->comment_approved = (string) ( $statuses[ (int) $comment->comment_ID ] ?? '0' );
		}
		$item = Item::load( (int) $comment->comment_ID );
		if ( Decisions::is_moderator( $comment ) ) {
			if ( null !== $item ) {
				// The server gets the new text, and the status that the moderator saved it with stands.
				$item->revise( $comment->comment_approved, self::incumbent( $comment, $comment->comment_approved ), $this->connection->in_trial() );
				$this->decisions->record( $item, $comment->comment_approved );
			}
			return $data;
		}
		if ( ! Coverage::includes( $comment ) ) {
			return $data;
		}

		// A comment that is pending only because it is unchecked keeps its claim to be published.
		$waiting = null !== $item && '' === $item->action && $comment->comment_approved === $item->status();
		$status  = $waiting ? $item->site_status : $comment->comment_approved;
		if ( null !== $item && $item->deferred ) {
			$status = '' === $item->action ? $item->site_status : $item->status();
		}
		$item  ??= Item::create( $comment );
		$item->revise( $status, self::incumbent( $comment, $status ), $this->connection->in_trial() );
		$this->check( $item, $comment );
		$item->deferred = $trashed;
		$item->save();
		if ( ! $trashed && $item->status() !== $comment->comment_approved ) {
			$data['comment_approved'] = $item->status();
			$this->decisions->expect( $item->comment_id, $item->status() );
		}
		return $data;
	}

	/**
	 * Returns the item of a new comment. WordPress can validate one submission several times.
	 *
	 * @param WP_Comment $comment The comment.
	 * @param string     $status  The status that it would have without this plugin.
	 */
	private function item_for( WP_Comment $comment, string $status ): Item {
		$key  = self::submission_key( $comment );
		$item = $this->unsaved[ $key ] ?? null;
		if ( null === $item || '' === $item->action ) {
			$item = Item::create( $comment );
		}
		$item->revise( $status, self::incumbent( $comment, $status ), $this->connection->in_trial() );
		$item->unverified      = Coverage::is_first_trackback( $comment );
		$this->unsaved[ $key ] = $item;
		return $item;
	}

	/**
	 * Gets the verdict for an item. If the request fails, the item stays unchecked until a sync succeeds.
	 *
	 * @param Item       $item    The item.
	 * @param WP_Comment $comment Its comment.
	 */
	private function check( Item $item, WP_Comment $comment ): void {
		if ( Item::is_rejected( $item->site_status ) ) {
			return; // No verdict would change the status, so the commenter need not wait for one.
		}
		try {
			$item->set_verdict( $this->api->check( $item, $comment ) );
			$this->connection->set_trial( $item->trial );
		} catch ( Api_Error $error ) {
			$this->connection->record_error( $error );
		}
	}

	/**
	 * Returns the verdict of the site's other filters. Settings that hold every comment, or every first comment, are
	 * no verdict about the content, and would make any filter look better in a trial.
	 *
	 * @param WP_Comment $comment The comment.
	 * @param string     $status  The status that it would have without this plugin.
	 */
	private static function incumbent( WP_Comment $comment, string $status ): string {
		if ( '0' !== $status ) {
			return Item::is_rejected( $status ) ? 'reject' : 'allow';
		}
		$off = static fn(): string => '0';
		add_filter( 'pre_option_comment_moderation', $off );
		add_filter( 'pre_option_comment_previously_approved', $off );
		$passes = check_comment( $comment->comment_author, $comment->comment_author_email, $comment->comment_author_url, $comment->comment_content, $comment->comment_author_IP, $comment->comment_agent, $comment->comment_type );
		remove_filter( 'pre_option_comment_moderation', $off );
		remove_filter( 'pre_option_comment_previously_approved', $off );
		return $passes ? 'allow' : 'hold';
	}

	/**
	 * Builds a comment from the fields that a filter receives. As in a stored comment, every value is a string.
	 *
	 * @param array<string, mixed> $data The fields, not slashed.
	 */
	private static function comment_from( array $data ): WP_Comment {
		$fields = array_intersect_key( array_filter( $data, 'is_scalar' ), get_class_vars( WP_Comment::class ) );
		// @mago-expect analysis:invalid-argument -- The constructor accepts any object, as when WordPress passes it a row.
		return new WP_Comment( (object) ( array_map( 'strval', $fields ) + array( 'comment_content' => '' ) ) );
	}

	/**
	 * Returns the fields whose change makes a new revision.
	 *
	 * @param WP_Comment $comment The comment.
	 * @return string[]
	 */
	private static function checked_fields( WP_Comment $comment ): array {
		return array( $comment->comment_content, $comment->comment_author, $comment->comment_author_url );
	}

	/**
	 * Identifies a submission within one request, by fields that sanitizing does not change.
	 *
	 * @param WP_Comment $comment The comment.
	 */
	private static function submission_key( WP_Comment $comment ): string {
		return $comment->comment_post_ID . ' ' . $comment->comment_date_gmt;
	}
}
