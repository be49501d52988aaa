using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Members;

namespace Broadsheet.Webhooks;

/// <summary>
/// The body of a webhook's message. An article's text is not in it, so that a late message never brings an old text.
/// </summary>
/// <param name="Type">
/// The event, such as <c>article.published</c>, <c>post.updated</c> or <c>member.joined</c>. It decides the fields of
/// <see cref="Data"/>.
/// </param>
/// <param name="Timestamp">
/// Time at which the message was created, or of a member's change. It is the same in every attempt.
/// </param>
/// <param name="Data">The article, live blog post or member that the message is about.</param>
internal sealed record WebhookMessage(string Type, DateTimeOffset Timestamp, object Data)
{
    public const string Published = "article.published";
    public const string Updated = "article.updated";
    public const string Corrected = "article.corrected";
    public const string Withdrawn = "article.withdrawn";
    public const string Killed = "article.killed";
    public const string PostPublished = "post.published";
    public const string PostUpdated = "post.updated";
    public const string PostWithdrawn = "post.withdrawn";

    public static readonly IReadOnlyList<string> PostTypes = [PostPublished, PostUpdated, PostWithdrawn];

    /// <summary>Types that a webhook gets only if it names them.</summary>
    public static readonly IReadOnlyList<string> OptionalTypes = [.. PostTypes, .. MembershipChange.Types];

    /// <summary>All types.</summary>
    public static readonly IReadOnlyList<string> Types =
    [
        Published,
        Updated,
        Corrected,
        Withdrawn,
        Killed,
        .. OptionalTypes,
    ];

    /// <summary>Whether a type tells that an article or post is taken down.</summary>
    public static bool IsWithdrawal(string? type) => type is Withdrawn or Killed or PostWithdrawn;

    /// <summary>The type of message for a version of an article.</summary>
    public static string GetType(Article article, int? firstPublicVersion = null) =>
        article.Status == ArticleStatus.Withdrawn ? (article.Kill is null ? Withdrawn : Killed)
        : article.Version <= (firstPublicVersion ?? 1) ? Published
        : article.Notes.Any(note => note.Version == article.Version && note.Kind != ArticleNoteKind.Update) ? Corrected
        : Updated;

    /// <summary>
    /// The delivery of a version to a webhook. Its id follows from both, so a repeated event queues nothing.
    /// </summary>
    public static Delivery Create(
        Subscriber webhook,
        Article article,
        SiteOptions site,
        DateTimeOffset now,
        int? firstPublicVersion = null
    )
    {
        var address = site.AddressOf(article.Path ?? "/articles/" + article.Id);
        var message = new WebhookMessage(
            GetType(article, firstPublicVersion),
            now,
            new WebhookArticle
            {
                Id = article.Id,
                Version = article.Version,
                Headline = article.Headline,
                Language = article.Language,
                Section = article.Section,
                Address = address,
                Ninjs = address + ".ninjs.json",
                FirstPublished = article.FirstPublished,
                Updated = article.Updated,
                IsRetracted = article.IsRetracted() ? true : null,
                Note =
                    article.Status == ArticleStatus.Withdrawn
                        ? article.Kill?.Note
                        : article.Notes.LastOrDefault(note => note.Version == article.Version)?.Text,
            }
        );
        return message.CreateDelivery(webhook, new(article.Id, null, article.Version));
    }

    /// <summary>The delivery of a revision of a post to a webhook.</summary>
    public static Delivery Create(Subscriber webhook, LivePost post, SiteOptions site, DateTimeOffset now) =>
        new WebhookMessage(
            post.Status == ArticleStatus.Withdrawn ? PostWithdrawn
                : post.Revision == 1 ? PostPublished
                : PostUpdated,
            now,
            new WebhookPost(
                post.Id,
                post.ArticleId,
                post.Revision,
                site.AddressOf("/articles/" + post.ArticleId) + "#post-" + post.Id,
                post.Published,
                post.Updated,
                post.IsKeyEvent
            )
        ).CreateDelivery(webhook, new(post.ArticleId, post.Id, post.Revision));

    private Delivery CreateDelivery(Subscriber webhook, MessageSubject subject)
    {
        var isWanted = webhook.Types?.Contains(Type) ?? subject.PostId is null;
        return new Delivery
        {
            Id = $"{webhook.Id}/{subject.MessageId}",
            SubscriberId = webhook.Id,
            MessageId = subject.MessageId,
            Type = Type,
            Body = isWanted ? JsonSerializer.Serialize(this, JsonDefaults.Options) : null,
            Created = Timestamp,
            Due = isWanted ? Timestamp : null,
        };
    }
}
