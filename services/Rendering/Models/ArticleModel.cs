using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Models;

/// <summary>An article. For a reader without access, it has only the teaser.</summary>
internal sealed record ArticleModel
{
    /// <summary>The headline.</summary>
    public required string Headline { get; init; }

    /// <summary>The summary, unless the text begins with it.</summary>
    public string? Standfirst { get; init; }

    /// <summary>Its language, id and version, for the <c>article</c> element.</summary>
    public SafeHtml Attributes { get; init; }

    /// <summary>Sponsored, Live, Opinion, Video and the like. Required if it is sponsored.</summary>
    public LabelModel? Label { get; init; }

    /// <summary>Whether it is an opinion piece.</summary>
    public bool IsOpinion { get; init; }

    /// <summary>Whether it is for members.</summary>
    public bool IsRestricted { get; init; }

    /// <summary>Its section, after the sections that contain it.</summary>
    public IReadOnlyList<LinkModel> Sections { get; init; } = [];

    /// <summary>Its authors.</summary>
    public IReadOnlyList<AuthorModel> Authors { get; init; } = [];

    /// <summary>The time of its first publication.</summary>
    public required TimeModel Published { get; init; }

    /// <summary>The time of its last update.</summary>
    public TimeModel? Updated { get; init; }

    /// <summary>Such as “4 min read”.</summary>
    public string? ReadingTime { get; init; }

    /// <summary>Buttons to listen, resize, save and share. Put them in a flex row of the class <c>about</c>.</summary>
    public SafeHtml Tools { get; init; }

    /// <summary>The lead picture with its caption, or a video that leads. See also <c>lead_tag</c>.</summary>
    public SafeHtml Lead { get; init; }

    /// <summary>Whether <c>lead</c> is a picture.</summary>
    public bool HasLeadPicture { get; init; }

    /// <summary>The key points.</summary>
    public IReadOnlyList<string> KeyPoints { get; init; } = [];

    /// <summary>The place for features that stand above the text. Required.</summary>
    public SafeHtml BeforeBody { get; init; }

    /// <summary>The text, with its paywall, sponsor and live posts. Required.</summary>
    public SafeHtml Body { get; init; }

    /// <summary>Corrections and other notes. Required.</summary>
    public SafeHtml Notes { get; init; }

    /// <summary>A line for the article's head that leads to them.</summary>
    public SafeHtml NotesLink { get; init; }

    /// <summary>Recordings, further pictures, and other features that stand below the text. Required.</summary>
    public SafeHtml AfterBody { get; init; }

    /// <summary>Its topics.</summary>
    public IReadOnlyList<LinkModel> Topics { get; init; } = [];

    /// <summary>Its source, unless that is the publication itself.</summary>
    public LinkModel? Source { get; init; }

    /// <summary>The source's copyright notice.</summary>
    public string? Rights { get; init; }

    /// <summary>Other sources of the same text.</summary>
    public IReadOnlyList<LinkModel> AlsoReported { get; init; } = [];

    /// <summary>This page on the site's mirrors.</summary>
    public IReadOnlyList<LinkModel> Mirrors { get; init; } = [];

    /// <summary>Other articles about the same story.</summary>
    public IReadOnlyList<CoverageModel> SameStory { get; init; } = [];

    /// <summary>Up to five headlines.</summary>
    public IReadOnlyList<LinkModel> MostRead { get; init; } = [];

    /// <summary>Similar articles; or else the newest, which have no picture, standfirst, authors or topics.</summary>
    public BandModel? Related { get; init; }

    /// <summary>The lead picture alone, without its caption.</summary>
    public PictureModel? Picture { get; init; }

    /// <summary>On a running live blog: a link to its newest post, for the header. Only phones show it.</summary>
    public SafeHtml NewestPost { get; init; }

    // The lead in another size; null unless it is a picture.
    internal Func<PicturePlacement, SafeHtml>? RenderLead { get; init; }

    // The label that must be shown with it; null unless it is sponsored.
    internal string? Sponsorship { get; init; }

    // The key of the template that its editor chose.
    internal string? Template { get; init; }
}
