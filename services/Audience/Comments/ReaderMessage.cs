using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>A message from the contact form, or a report of an error in an article.</summary>
internal sealed record ReaderMessage : ExtensibleRecord, IReaderRecord
{
    public static readonly DocumentField<ReaderMessage, bool> ByIsHandled = new(message => message.IsHandled);
    public static readonly DocumentField<ReaderMessage, string?> ByOrder = new(message => message.Order);
    public static readonly DocumentField<ReaderMessage, string?> ByArticleId = new(message => message.ArticleId);
    public static readonly DocumentField<ReaderMessage, string?> ByAddressHash = new(message => message.AddressHash);
    public static readonly DocumentField<ReaderMessage, DateTimeOffset?> ByPurgeAt = new(message => message.PurgeAt);

    public static readonly DocumentSchema<ReaderMessage> Schema = new(
        "readerMessages",
        [ByIsHandled, ByOrder, ReaderMessage.ById],
        [ByArticleId],
        [ByAddressHash],
        [ByPurgeAt]
    )
    {
        Holds = HeldData.Person | HeldData.Article,
        People =
        [
            new(
                PersonKind.Reader,
                person => new(ByAddressHash.Is(person.Id)),
                message => message.Created,
                message => new
                {
                    message.Email,
                    message.ArticleId,
                    message.Passage,
                    message.Text,
                    message.Created,
                }
            )
            {
                Anonymise = (message, _) => message.Delete(),
                Transfer = (message, to, time) => message with { AddressHash = to.Id, Changed = time },
            },
        ],
        Merge = IReaderRecord.Merge,
    };

    public required string Id { get; init; }

    public string Text { get; init; } = "";

    /// <summary>The address that the sender typed. Nobody has verified it, so the site never mails it.</summary>
    public string? Email { get; init; }

    /// <summary>The hash of that address, by which an erasure finds the message.</summary>
    public string? AddressHash { get; init; }

    public string? ArticleId { get; init; }

    /// <summary>The version of the article that the sender had.</summary>
    public int? Version { get; init; }

    public string? Passage { get; init; }

    public bool IsHandled { get; init; }

    /// <summary>Sorts messages by their time; null once it is deleted.</summary>
    public string? Order { get; init; }

    public DateTimeOffset Created { get; init; } = DateTimeOffset.UnixEpoch;

    public DateTimeOffset Changed { get; init; } = DateTimeOffset.UnixEpoch;

    /// <summary>Time at which a handled message is deleted.</summary>
    public DateTimeOffset? PurgeAt { get; init; }

    public bool IsEmpty() => Order is null;

    public ReaderMessage Delete() => new() { Id = Id };

    public ReaderMessage Mark(bool isHandled, DateTimeOffset now)
    {
        if (IsEmpty() || isHandled == IsHandled)
            return this;
        return this with
        {
            IsHandled = isHandled,
            PurgeAt = isHandled ? now + IReaderRecord.Retention : null,
            Changed = RecordKeys.Advance(Changed, now),
        };
    }
}
