namespace Broadsheet.Rendering.Models;

/// <summary>A static page.</summary>
internal sealed record StaticPageModel
{
    /// <summary>Its heading.</summary>
    public required string Title { get; init; }

    /// <summary>Its summary.</summary>
    public string? Standfirst { get; init; }

    /// <summary>The attributes <c>lang</c> and <c>dir</c>, if its language differs from the text around it.</summary>
    public SafeHtml Lang { get; init; }

    /// <summary>Its text and pictures. Required.</summary>
    public SafeHtml Body { get; init; }

    // The key of the template that its editor chose.
    internal string? Template { get; init; }
}
