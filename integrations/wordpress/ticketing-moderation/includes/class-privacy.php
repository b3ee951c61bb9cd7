<?php
/**
 * The integration with the privacy tools.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

use WP_Error;

/**
 * Extends Export Personal Data and Erase Personal Data to the server, and suggests text for the privacy policy.
 */
final class Privacy {
	/**
	 * The server's API.
	 *
	 * @var Moderation_Api
	 */
	private Moderation_Api $api;

	/**
	 * The outbox.
	 *
	 * @var Outbox
	 */
	private Outbox $outbox;

	/**
	 * Creates the integration.
	 *
	 * @param Moderation_Api $api    The server's API.
	 * @param Outbox         $outbox The outbox.
	 */
	public function __construct( Moderation_Api $api, Outbox $outbox ) {
		$this->api    = $api;
		$this->outbox = $outbox;
	}

	/**
	 * Registers the hooks.
	 */
	public function register(): void {
		add_action( 'admin_init', array( self::class, 'suggest_policy' ) );
		add_filter( 'wp_privacy_personal_data_exporters', array( $this, 'add_exporter' ) );
		// WordPress's own eraser removes the email address from comments, so this one has to run first.
		add_filter( 'wp_privacy_personal_data_erasers', array( $this, 'add_eraser' ), 5 );
	}

	/**
	 * Adds a section to the privacy policy guide.
	 */
	public static function suggest_policy(): void {
		$text = __( 'When you leave a comment, we send its text, its time, your name, your website and the time of your registration or first comment to our moderation server. Automated rules there check it for spam and abuse, and may hold it for a moderator or reject it. The server recognizes you by a pseudonym. It stores the comment and the decisions about it until we delete the comment, its retention period ends, or you ask us to erase your data.', 'ticketing-moderation' );

		$text .= ' ' . ( Authors::shares_addresses()
			? __( 'The server also receives your email address and IP address, to recognize banned commenters who return. It keeps only keyed hashes of them, for 30 days. If you are banned, it keeps the hash of your email address until the ban ends.', 'ticketing-moderation' )
			: __( 'The server does not receive your email address or IP address.', 'ticketing-moderation' ) );
		wp_add_privacy_policy_content( __( 'Ticketing Moderation', 'ticketing-moderation' ), '<p>' . esc_html( $text ) . '</p>' );
	}

	/**
	 * Adds the exporter.
	 *
	 * @param array<string, mixed> $exporters The exporters.
	 * @return array<string, mixed>
	 */
	public function add_exporter( array $exporters ): array {
		$exporters['ticketing-moderation'] = array(
			'exporter_friendly_name' => __( 'Ticketing Moderation', 'ticketing-moderation' ),
			'callback'               => array( $this, 'export' ),
		);
		return $exporters;
	}

	/**
	 * Adds the eraser.
	 *
	 * @param array<string, mixed> $erasers The erasers.
	 * @return array<string, mixed>
	 */
	public function add_eraser( array $erasers ): array {
		$erasers['ticketing-moderation'] = array(
			'eraser_friendly_name' => __( 'Ticketing Moderation', 'ticketing-moderation' ),
			'callback'             => array( $this, 'erase' ),
		);
		return $erasers;
	}

	/**
	 * Exports what the server stores about a person. It fails rather than return an incomplete export.
	 *
	 * @param string $email The person's email address.
	 * @return array{data: list<array<string, mixed>>, done: bool}|WP_Error
	 */
	public function export( string $email ) {
		$data = array();
		try {
			foreach ( Authors::of_email( $email ) as $author ) {
				$cursor = '';
				do {
					$page   = $this->api->author( $author, $cursor ) ?? array();
					$data   = array_merge( $data, self::export_page( $page ) );
					$cursor = (string) ( $page['next'] ?? '' );
				} while ( '' !== $cursor );
			}
		} catch ( Api_Error $error ) {
			return new WP_Error( 'ticketing_export_failed', esc_html( $error->getMessage() ) );
		}
		return array(
			'data' => $data,
			'done' => true,
		);
	}

	/**
	 * Erases a person on the server. If that fails, the erasure stays queued and the administrator is told.
	 *
	 * @param string $email The person's email address.
	 * @return array{items_removed: bool, items_retained: bool, messages: string[], done: bool}
	 */
	public function erase( string $email ): array {
		$authors  = '' === $email ? array() : Authors::of_email( $email );
		$items    = '' === $email ? array() : Item::find( array( 'author_email' => $email ) );
		$erasures = array_map( array( $this->outbox, 'queue_erasure' ), $authors );
		foreach ( $items as $item ) {
			$item->forget();
		}

		$messages = array();
		try {
			foreach ( $erasures as $option ) {
				$this->outbox->send_erasure( $option );
			}
		} catch ( Api_Error $error ) {
			/* translators: %s: An error message. */
			$messages[] = esc_html( sprintf( __( 'The erasure on the ticketing server failed, and will be retried automatically. %s', 'ticketing-moderation' ), $error->getMessage() ) );
		}
		return array(
			'items_removed'  => array() !== $items,
			'items_retained' => array() !== $messages,
			'messages'       => $messages,
			'done'           => true,
		);
	}

	/**
	 * Converts a page of an author's history to WordPress's export format. Fields keep their names from the API.
	 *
	 * @param array<string, mixed> $page The server's response.
	 * @return list<array<string, mixed>>
	 */
	private static function export_page( array $page ): array {
		$groups = array(
			'items'     => __( 'Moderated comments', 'ticketing-moderation' ),
			'tickets'   => __( 'Moderation tickets', 'ticketing-moderation' ),
			'strikes'   => __( 'Moderation strikes', 'ticketing-moderation' ),
			'sanctions' => __( 'Moderation sanctions', 'ticketing-moderation' ),
			'notes'     => __( 'Moderators’ notes', 'ticketing-moderation' ),
			'links'     => __( 'Hashed addresses', 'ticketing-moderation' ),
		);
		$data   = array();
		foreach ( $groups as $group => $label ) {
			foreach ( (array) ( $page[ $group ] ?? array() ) as $record ) {
				$fields = array();
				// The parent is another person's comment.
				foreach ( array_diff_key( (array) $record, array( 'parent' => true ) ) as $name => $value ) {
					$fields[] = array(
						'name'  => (string) $name,
						'value' => esc_html( is_string( $value ) ? $value : (string) wp_json_encode( $value, JSON_UNESCAPED_UNICODE | JSON_UNESCAPED_SLASHES ) ),
					);
				}
				$data[] = array(
					'group_id'    => 'ticketing-' . $group,
					'group_label' => $label,
					'item_id'     => 'ticketing-' . md5( (string) wp_json_encode( $record ) ),
					'data'        => $fields,
				);
			}
		}
		return $data;
	}
}
