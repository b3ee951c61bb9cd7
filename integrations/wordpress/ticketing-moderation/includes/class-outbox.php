<?php
/**
 * The work that waits for the server.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

use WP_Comment;
use wpdb;

/**
 * Sends unchecked comments, moderators' decisions and erasures. Each is stored first, so an outage loses nothing, and
 * each request is idempotent, so concurrent syncs need no lock.
 */
final class Outbox {
	/**
	 * The prefix of the options that hold erasures. They outlive their comments, so they cannot be comment metadata.
	 */
	private const ERASURE = 'ticketing_erasure_';

	/**
	 * The most comments, and the most erasures, that one sync sends.
	 */
	private const BATCH = 500;

	/**
	 * Seconds for sending decisions at the end of a moderator's request. The next sync sends the rest.
	 */
	private const REQUEST_BUDGET = 2;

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
	 * The applier of verdicts.
	 *
	 * @var Decisions
	 */
	private Decisions $decisions;

	/**
	 * The IDs of the comments that a moderator changed in this request.
	 *
	 * @var int[]
	 */
	private array $moderated = array();

	/**
	 * Creates the outbox.
	 *
	 * @param Connection     $connection The connection.
	 * @param Moderation_Api $api        The server's API.
	 * @param Decisions      $decisions  The applier of verdicts.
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
		add_action( 'ticketing_decision_recorded', array( $this, 'send_at_shutdown' ) );
		add_action( 'shutdown', array( $this, 'send_moderated' ) );
		add_action( 'delete_comment', array( $this, 'queue_deletion' ) );
	}

	/**
	 * Notes a comment for send_moderated().
	 *
	 * @param int $comment_id The comment's ID.
	 */
	public function send_at_shutdown( int $comment_id ): void {
		$this->moderated[] = $comment_id;
	}

	/**
	 * Sends this request's decisions, unless the server is known to be failing.
	 */
	public function send_moderated(): void {
		if ( array() === $this->moderated || '' !== $this->connection->error() ) {
			return;
		}
		try {
			$this->send_comments( time() + self::REQUEST_BUDGET, array( 'comment__in' => $this->moderated ) );
		} catch ( Api_Error $error ) {
			$this->connection->record_error( $error );
		}
	}

	/**
	 * Sends the queued comments, oldest first.
	 *
	 * @param int                  $deadline The Unix time after which no further comment is sent.
	 * @param array<string, mixed> $query    Arguments for get_comments() that narrow the selection.
	 * @throws Api_Error If a request fails. The comment stays queued.
	 */
	public function send_comments( int $deadline, array $query = array() ): void {
		foreach ( Item::find( $query + array( 'number' => self::BATCH ), Item::QUEUED ) as $queued ) {
			if ( time() > $deadline ) {
				return;
			}
			$item = $queued->reload();
			if ( null !== $item && '' === $item->action ) {
				$this->check( $item );
				$item = $item->reload();
			}
			if ( null !== $item && '' !== $item->action && '' !== $item->unsent ) {
				$this->decide( $item );
			}
		}
	}

	/**
	 * Queues the erasure of a comment that is being deleted permanently.
	 *
	 * @param int|string $comment_id The comment's ID.
	 */
	public function queue_deletion( $comment_id ): void {
		$item = Item::load( (int) $comment_id );
		if ( null !== $item ) {
			$this->queue_erasure( $item->author, $item->id );
		}
	}

	/**
	 * Queues an erasure, and returns the name of its option.
	 *
	 * @param string $author The author's ID.
	 * @param string $id     The item's ID, or empty to erase the author.
	 */
	public function queue_erasure( string $author, string $id = '' ): string {
		$option  = self::ERASURE . ( '' === $id ? $author : $id );
		$erasure = array(
			'author' => $author,
			'id'     => $id,
		);
		update_option( $option, $erasure, false );
		return $option;
	}

	/**
	 * Sends the queued erasures.
	 *
	 * @param int $deadline The Unix time after which no further erasure is sent.
	 * @throws Api_Error If a request fails. The erasure stays queued.
	 */
	public function send_erasures( int $deadline ): void {
		foreach ( self::erasures( self::BATCH ) as $option ) {
			if ( time() > $deadline ) {
				return;
			}
			$this->send_erasure( $option );
		}
	}

	/**
	 * Sends one queued erasure.
	 *
	 * @param string $option The name of its option.
	 * @throws Api_Error If the request fails. The erasure stays queued.
	 */
	public function send_erasure( string $option ): void {
		$erasure = get_option( $option );
		if ( is_array( $erasure ) ) {
			$this->api->erase( (string) $erasure['author'], (string) $erasure['id'] );
		}
		delete_option( $option );
	}

	/**
	 * Returns the option names of the oldest queued erasures.
	 *
	 * @param int $limit The maximum number.
	 * @return string[]
	 */
	public static function erasures( int $limit ): array {
		global $wpdb;
		assert( $wpdb instanceof wpdb );
		// phpcs:ignore WordPress.DB.DirectDatabaseQuery -- WordPress has no function that lists options by prefix.
		$options = $wpdb->get_col( (string) $wpdb->prepare( "SELECT option_name FROM $wpdb->options WHERE option_name LIKE %s ORDER BY option_id LIMIT %d", $wpdb->esc_like( self::ERASURE ) . '%', $limit ) );
		return array_map( 'strval', $options );
	}

	/**
	 * Returns the number of queued comments and erasures.
	 */
	public static function size(): int {
		$query = array(
			'meta_key' => Item::QUEUED, // phpcs:ignore WordPress.DB.SlowDBQuery -- The key is indexed.
			'status'   => 'any',
			'count'    => true,
		);
		return (int) get_comments( $query ) + count( self::erasures( PHP_INT_MAX ) );
	}

	/**
	 * Checks a comment late, and applies the verdict unless a moderator has decided meanwhile.
	 *
	 * @param Item $sent An unchecked item.
	 * @throws Api_Error If the request fails.
	 */
	private function check( Item $sent ): void {
		$comment = get_comment( $sent->comment_id );

		// Only a trial needs the comments that the site has rejected. Otherwise they would fill the review queue.
		$unneeded = 1 === $sent->revision && 'reject' === $sent->incumbent && ! $this->connection->in_trial();
		if ( $unneeded || ! $comment instanceof WP_Comment ) {
			$sent->forget();
			return;
		}
		$verdict = $this->api->check( $sent, $comment );
		$item    = $sent->reload();
		if ( null === $item ) { // It was deleted or erased during the request.
			$this->queue_erasure( $sent->author, $sent->id );
		} elseif ( $item->revision === $sent->revision && '' === $item->action ) {
			$item->set_verdict( $verdict );
			$item->save();
			if ( '' === $item->unsent ) {
				$this->decisions->apply( $item );
			}
		}
	}

	/**
	 * Sends a moderator's decision, and stores its ID so that its event is not applied again.
	 *
	 * @param Item $sent A checked item with an unsent decision.
	 * @throws Api_Error If the request fails.
	 */
	private function decide( Item $sent ): void {
		$current = $this->api->decide( $sent );
		$item    = $sent->reload();
		if ( null === $item || $item->revision !== $sent->revision ) {
			return;
		}
		if ( null !== $current ) {
			$item->set_verdict( $current );
		}
		if ( $item->unsent === $sent->unsent ) {
			$item->unsent = '';
		}
		$item->save();
	}
}
