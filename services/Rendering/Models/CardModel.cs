namespace Broadsheet.Rendering.Models;

/// <summary>A story in a list.</summary>
internal sealed record CardModel
{
    /// <summary>The headline, or an editor's for this front. It begins with a mark if the story is retracted.</summary>
    public required string Headline { get; init; }

    /// <summary>The headline, after the sponsor's label if there is one.</summary>
    public required string LabelledHeadline { get; init; }

    /// <summary>The article's page.</summary>
    public required string Url { get; init; }

    /// <summary>The attributes <c>lang</c> and <c>dir</c>, if its language differs from the text around it.</summary>
    public SafeHtml Lang { get; init; }

    /// <summary>
    /// Sponsored, Live, Opinion, Video and the like. Required, unless you use <c>labelled_headline</c>.
    /// </summary>
    public LabelModel? Label { get; init; }

    /// <summary>The summary, cut to 180 characters.</summary>
    public string? Standfirst { get; init; }

    /// <summary>Its first picture.</summary>
    public PictureModel? Picture { get; init; }

    /// <summary>In a band with the layout <c>gallery</c>: the next four.</summary>
    public IReadOnlyList<PictureModel> Thumbnails { get; init; } = [];

    /// <summary>Its section.</summary>
    public required LinkModel Section { get; init; }

    /// <summary>Its authors.</summary>
    public IReadOnlyList<AuthorModel> Authors { get; init; } = [];

    /// <summary>The time of its first publication.</summary>
    public required TimeModel Published { get; init; }

    /// <summary>
    /// The time that suits this place: the age of fresh news, a live blog's last update, or the date in a list.
    /// </summary>
    public SafeHtml Time { get; init; }

    /// <summary>“For members”, if it is restricted.</summary>
    public string? MembersOnly { get; init; }

    /// <summary>“Corrected” or the like, if it has a note.</summary>
    public LabelModel? Note { get; init; }

    /// <summary>The form that it has in the built-in design. A theme may ignore it.</summary>
    public required CardLayoutModel Layout { get; init; }

    /// <summary>Its section, after the sections that contain it.</summary>
    public IReadOnlyList<LinkModel> Sections => ListSections?.Invoke() ?? [];

    /// <summary>Its topics.</summary>
    public IReadOnlyList<LinkModel> Topics => ListTopics?.Invoke() ?? [];

    /// <summary>On a running live blog: its last three key events, or without any its newest posts.</summary>
    public IReadOnlyList<PostModel> Posts { get; init; } = [];

    // Most themes read neither, so they are made on demand.
    internal Func<List<LinkModel>>? ListSections { get; init; }

    internal Func<List<LinkModel>>? ListTopics { get; init; }

    // The label that must be shown with it; null unless it is sponsored.
    internal string? Sponsorship { get; init; }
}
