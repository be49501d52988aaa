using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Remembers a draft, page, thread or media file that an import has brought. A later import then neither revives the
/// deleted draft nor needs the file again. Articles are remembered by their receipts.
/// </summary>
/// <param name="Id">Id of the draft, or <see cref="ImportMedium.GetKey"/> of the file's old URL, or as below.</param>
internal sealed record ImportedItem(string Id) : ExtensibleRecord, IDocument
{
    public static readonly DocumentSchema<ImportedItem> Schema = new("imported_items")
    {
        Holds = HeldData.None,
        IsJournaled = true,
    };

    private const string PagePrefix = "page-";

    /// <summary>Selects the records of pages.</summary>
    public static DocumentQuery<ImportedItem> Pages => SelectByPrefix(PagePrefix);

    /// <summary>The id of a record whose <see cref="Path"/> is the key of a page.</summary>
    public static string GetPageId(string postId) => PagePrefix + postId;

    /// <summary>Selects the records whose ids begin with a text.</summary>
    public static DocumentQuery<ImportedItem> SelectByPrefix(string prefix) =>
        new(ImportedItem.ById.GreaterThan(prefix), ImportedItem.ById.LessThan(prefix + "~"));

    /// <summary>
    /// The id of a record whose <see cref="Path"/> is the old URL of a file in an old site's library.
    /// </summary>
    public static string GetAttachmentId(string? siteUrl, string id) =>
        "attachment-" + ImportMedium.GetKey($"{siteUrl} {id}");

    /// <summary>The id of a record with an <see cref="ArticleId"/> and <see cref="Comments"/>.</summary>
    public static string GetThreadId(string name) => "thread-" + ImportMedium.GetKey(name);

    /// <summary>
    /// The article of <see cref="Files"/> or of a thread. A thread's URL may later lead to another, where its comments
    /// would double.
    /// </summary>
    public string? ArticleId { get; init; }

    /// <summary>The ids that a thread's imported comments had at the old site, for the forecast of a dry run.</summary>
    public IReadOnlyList<string>? Comments { get; init; }

    /// <summary>The key of a page's permalink at the old site, if it has another path here.</summary>
    public string? OldUrl { get; init; }

    /// <summary>The files of a scheduled article that wait for their old URLs.</summary>
    public IReadOnlyList<ScheduledFile>? Files { get; init; }

    /// <summary>The state of a file's redirects.</summary>
    public FileUrls? FileUrls { get; init; }

    /// <summary>Number of the media files that a draft or page lacks; null for none.</summary>
    public int? MissingMedia { get; init; }

    /// <summary>Id of the file in the media library.</summary>
    public string? MediaId { get; init; }

    /// <summary>Path at which this site serves the file.</summary>
    public string? Path { get; init; }

    /// <summary>Null for a video, an audio file or a document.</summary>
    public Medium? Picture { get; init; }

    /// <summary>Media type of a video or an audio file.</summary>
    public string? Type { get; init; }

    /// <summary>Size of a video or an audio file in bytes.</summary>
    public long? Size { get; init; }
}
