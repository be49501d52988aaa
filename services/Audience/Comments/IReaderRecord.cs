using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>
/// Something that a reader has written. A deleted one stays as an empty record, which wins every restore.
/// </summary>
internal interface IReaderRecord : IDocument
{
    /// <summary>The time for which the desk keeps what it has finished with.</summary>
    static readonly TimeSpan Retention = TimeSpan.FromDays(180);

    /// <summary>Id of the article with whose erasure it goes.</summary>
    string? ArticleId { get; }

    DateTimeOffset Created { get; }

    DateTimeOffset Changed { get; }

    bool IsEmpty();

    static T Merge<T>(T known, T restored)
        where T : IReaderRecord =>
        !known.IsEmpty() && (restored.IsEmpty() || restored.Changed > known.Changed) ? restored : known;
}
