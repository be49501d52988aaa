using System.Globalization;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Site.Pictures;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;
using Broadsheet.Text;

namespace Broadsheet.Publication.Library;

/// <summary>
/// A file in the catalogue of the media library; <see cref="MediaItem"/> explains the fields. The chosen focal point
/// and the end of the right are in the site record <see cref="PictureRule"/>, because readers' pages need them.
/// </summary>
internal sealed record MediaEntry : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<MediaEntry, string?> ByAlt = new(entry => entry.Alt);
    public static readonly DocumentField<MediaEntry, string?> ByArticleId = new(entry => entry.ArticleId);
    public static readonly DocumentField<MediaEntry, MediaKind> ByKind = new(entry => entry.Kind);
    public static readonly DocumentField<MediaEntry, string> ByPosition = new(entry => entry.Position);
    public static readonly DocumentField<MediaEntry, string> BySearchText = new(entry => entry.SearchText);

    /// <summary>Most characters of a caption, an alternative text, the keywords and the rights.</summary>
    public const int MaxText = PictureTags.MaxText;

    /// <summary>Most characters of a file name and a credit.</summary>
    public const int MaxName = 300;

    /// <summary>Most articles in <see cref="Mentions"/>.</summary>
    public const int MaxMentions = 10;

    private const int MaxMention = 600;

    public static readonly ListIndex<MediaEntry> ByMention = new("mention", entry =>
        entry.Mentions.Select(mention => mention.ArticleId)
    );
    public static readonly SubstringIndex<MediaEntry> ByWord = new("word", entry => entry.SearchText);

    public static DocumentSchema<MediaEntry> Schema { get; } =
        new("mediaEntries", [ByPosition, MediaEntry.ById], [ByArticleId])
        {
            Lists = [ByMention, ByWord],
            Holds = HeldData.Article | HeldData.Picture,
            IsJournaled = true,
        };

    public required string Id { get; init; }

    public int Version { get; init; } = 1;

    public MediaKind Kind { get; init; }

    public DateTimeOffset Added { get; init; }

    public string? FileName { get; init; }

    public string? Caption { get; init; }

    public string? Credit { get; init; }

    public string? Alt { get; init; }

    public string? Keywords { get; init; }

    public string? Rights { get; init; }

    /// <summary>The instructions in the photo's metadata, which an editor confirms before it is published.</summary>
    public string? Instructions { get; init; }

    public int? Width { get; init; }

    public int? Height { get; init; }

    public string? Colour { get; init; }

    public bool? IsAnimated { get; init; }

    /// <summary>The master's focal point.</summary>
    public FocalPoint? Focus { get; init; }

    /// <summary>URL of a video or sound file, absolute or below the site.</summary>
    public string? Url { get; init; }

    public string? Type { get; init; }

    public long? Size { get; init; }

    public double? Duration { get; init; }

    /// <summary>The omissions of a picture. Storage has those of a recording, because conversions alter them.</summary>
    public IReadOnlyList<Omission>? Omissions { get; init; }

    /// <summary>Whether a person has changed it. Nothing fills in its words from then on.</summary>
    public bool IsEdited { get; init; }

    /// <summary>The article whose words it has. Its erasure deletes them.</summary>
    public string? ArticleId { get; init; }

    /// <summary>
    /// Sections of the articles that brought it; only keys that reach one see it. Null for an upload, which all see.
    /// </summary>
    public IReadOnlyList<string>? Sections { get; init; }

    /// <summary>The first articles that have it. Their headlines and captions find it too.</summary>
    public IReadOnlyList<Mention> Mentions { get; init; } = [];

    /// <summary>Ids of the <see cref="Mentions"/> in one text, which release 0.4 searches.</summary>
    public string MentionedIn { get; init; } = "";

    /// <summary>Sorts by <see cref="Added"/>, and is unique.</summary>
    public string Position { get; init; } = "";

    /// <summary>All its words, see <see cref="SearchWords"/>.</summary>
    public string SearchText { get; init; } = "";

    public static MediaEntry From(Medium medium) =>
        new()
        {
            Id = medium.Id,
            Width = medium.Width,
            Height = medium.Height,
            Colour = medium.Colour,
            IsAnimated = medium.IsAnimated,
            Omissions = medium.Omissions,
            Focus = medium.Focus,
        };

    /// <summary>A picture with the words of an article.</summary>
    public static MediaEntry From(Medium medium, MediumUse use) =>
        From(medium) with
        {
            Added = use.FirstPublished,
            FileName =
                Uri.TryCreate(use.Picture?.Address, UriKind.Absolute, out var url)
                && !url.AbsolutePath.Contains(medium.Id, StringComparison.Ordinal)
                    ? Uri.UnescapeDataString(url.Segments[^1].Trim('/'))
                    : null,
            Caption = use.Picture?.Caption,
            Credit = use.Picture?.Credit,
            Alt = use.Picture?.Alt,
            Mentions =
            [
                new(
                    use.ArticleId,
                    PlainText.ToLine($"{use.Headline} {use.Picture?.Caption}", MaxMention) ?? "",
                    use.Section
                ),
            ],
            ArticleId = use.ArticleId,
            Sections = [use.Section],
        };

    public Picture ToPicture() =>
        new()
        {
            MediaId = Id,
            Caption = Caption,
            Credit = Credit,
            Alt = Alt,
            Width = Width,
            Height = Height,
            Colour = Colour,
            IsAnimated = IsAnimated,
        };

    public MediaWords GetWords() =>
        new()
        {
            FileName = FileName,
            Caption = Caption,
            Credit = Credit,
            Alt = Alt,
            Keywords = Keywords,
            Rights = Rights,
            Instructions = Instructions,
        };

    /// <summary>The entry with these words in the fields that have none.</summary>
    public MediaEntry FillFrom(MediaWords words) =>
        this with
        {
            FileName = FileName ?? PlainText.ToLine(words.FileName, MaxName),
            Caption = Caption ?? PlainText.ToLine(words.Caption, MaxText),
            Credit = Credit ?? PlainText.ToLine(words.Credit, MaxName),
            Alt = Alt ?? (words.Alt is "" ? "" : PlainText.ToLine(words.Alt, MaxText)),
            Keywords = Keywords ?? PlainText.ToLine(words.Keywords, MaxText),
            Rights = Rights ?? PlainText.ToLine(words.Rights, MaxText),
            Instructions = Instructions ?? PlainText.ToLine(words.Instructions, MaxText),
        };

    public MediaEntry WithoutWords() =>
        this with
        {
            FileName = null,
            Caption = null,
            Credit = null,
            Alt = null,
            Keywords = null,
            Rights = null,
            Instructions = null,
        };

    /// <summary>The entry with the fields that follow from the others.</summary>
    public MediaEntry Index() =>
        this with
        {
            Position = Added.UtcDateTime.ToString("yyyyMMddHHmmssfff", CultureInfo.InvariantCulture) + Id,
            SearchText = SearchWords.Fold(
                string.Join(
                    ' ',
                    [FileName, Caption, Credit, Alt, Keywords, Rights, .. Mentions.Select(one => one.Text)]
                )
            ),
            MentionedIn = string.Join(' ', Mentions.Select(one => one.ArticleId)),
        };

    public bool IsVisibleTo(string? sections) => Sections?.Any(path => SectionLimit.Includes(sections, path)) ?? true;

    /// <summary>The entry without the caption, credit and alt of an article that a limit does not reach.</summary>
    public MediaEntry HideWordsFrom(string? sections) =>
        ArticleId is null || Reaches(sections, Mentions.FirstOrDefault(one => one.ArticleId == ArticleId))
            ? this
            : this with
            {
                ArticleId = null,
                Caption = null,
                Credit = null,
                Alt = null,
            };

    /// <summary>The entry as a caller with a limit may read and search it.</summary>
    public MediaEntry LimitTo(string? sections) =>
        sections is null
            ? this
            : (HideWordsFrom(sections) with { Mentions = [.. Mentions.Where(one => Reaches(sections, one))] }).Index();

    // Without the section of a mention, the words can only be shared if all the file's articles are within the limit.
    private bool Reaches(string? sections, Mention? mention) =>
        sections is null
        || (
            mention?.Section is { } path
                ? SectionLimit.Includes(sections, path)
                : Sections?.All(path => SectionLimit.Includes(sections, path)) == true
        );

    /// <summary>The headline of an article and its caption of the picture. Release 0.3 stored no section.</summary>
    internal sealed record Mention(string ArticleId, string Text, string? Section = null) : ExtensibleRecord;
}
