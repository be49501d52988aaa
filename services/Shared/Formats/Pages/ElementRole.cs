namespace Broadsheet.Formats.Pages;

/// <summary>Role of an element on the page, by its names in the template (class, id, role, itemprop).</summary>
[Flags]
internal enum ElementRole
{
    /// <summary>The names say nothing.</summary>
    None = 0,

    /// <summary>
    /// Holds the text of an article: <c>article-body</c>, <c>entry-content</c>, <c>itemprop=articleBody</c>.
    /// </summary>
    Body = 1,

    /// <summary>Holds an article with its headline: <c>article</c>, <c>post</c>, <c>story</c>.</summary>
    Article = 2,

    /// <summary>Holds the page's main content: <c>main</c>, <c>content</c>.</summary>
    Main = 4,

    /// <summary>Stands beside or around the article: share buttons, related links, navigation.</summary>
    Boilerplate = 8,

    /// <summary>
    /// Likely beside the article, but some templates use the name within articles too. Dropped only if it is small.
    /// </summary>
    LikelyBoilerplate = 16,

    /// <summary>Readers' comments and the form for them.</summary>
    Comments = 32,

    /// <summary>Not shown.</summary>
    Hidden = 64,

    /// <summary>Byline, date or tags of the article.</summary>
    SmallPrint = 128,

    /// <summary>Caption or credit of a picture.</summary>
    Caption = 256,

    /// <summary>Sentences under the headline that open the article.</summary>
    Lead = 512,

    /// <summary>An offer to pay, or the part of the text that paying readers see: templates call both so.</summary>
    Paywall = 1024,

    /// <summary>Asks for consent to cookies or to content of other sites.</summary>
    Consent = 2048,
}
