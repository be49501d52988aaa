namespace Broadsheet.Rendering.Models;

/// <summary>A link.</summary>
internal sealed record LinkModel
{
    /// <summary>Its text. The headline of a sponsored story begins with the label.</summary>
    public required string Name { get; init; }

    /// <summary>Its target; nil for a heading or a source that has no page.</summary>
    public string? Url { get; init; }

    /// <summary>
    /// The attributes <c>lang</c>, <c>dir</c>, <c>hreflang</c>, <c>rel</c> and <c>aria-current</c>, where needed.
    /// </summary>
    public SafeHtml Attributes { get; init; }

    /// <summary>For a section: a class that sets <c>--hue</c>.</summary>
    public string? Colour { get; init; }

    /// <summary>For a section: whether this page belongs to it.</summary>
    public bool IsCurrent { get; init; }

    /// <summary>In <c>site.sections</c> and <c>site.all_sections</c>: up to 30 subsections, one level deep.</summary>
    public IReadOnlyList<LinkModel> Children => LazyChildren?.Value ?? [];

    // Most themes never ask for them.
    internal Lazy<List<LinkModel>>? LazyChildren { get; init; }
}
