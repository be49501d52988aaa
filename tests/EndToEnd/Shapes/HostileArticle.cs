namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>An article with script in every field.</summary>
public static class HostileArticle
{
    /// <summary>Markup that would run a script if it were not escaped.</summary>
    public static readonly string[] ForbiddenMarkup =
    [
        "<script>alert",
        "<img src=x onerror",
        "href=\"javascript:",
        "src=\"javascript:",
        " onclick=",
        "<svg onload",
        "<svg/onload",
        "<iframe",
        "<style>*",
        "<style>body",
    ];

    /// <summary>Posts it and returns its page.</summary>
    public static async Task<string> PostAndGetPageAsync(TestSite site)
    {
        var id = await PostAsync(site);
        return await site.ExpectValueAsync("the hostile article's page", () => site.GetArticlePageAsync(id));
    }

    /// <summary>Posts it and returns its id.</summary>
    public static Task<string> PostAsync(TestSite site)
    {
        const string Script =
            "\"'><script>alert(document.title='owned')</script><img src=x onerror=\"document.title='owned'\"><svg onload=\"document.title='owned'\"></svg>";
        return site.PostArticleAsync(
            new
            {
                guid = "hostile" + Script,
                headline = "Hostile " + Script,
                standfirst = Script,
                section = "Traps" + Script + " / Inner" + Script,
                language = "en",
                dateline = Script,
                bylines = new[] { "A" + Script },
                topics = new[] { "t" + Script },
                body = $"<p onclick=\"document.title='owned'\">Text</p>{Script}<p><a href=\"javascript:document.title='owned'\">link</a> <a href=\" jAvA&#10;script:document.title='owned'\">link</a></p><iframe src=\"javascript:alert(1)\"></iframe><style>*{{display:none}}</style><math><mtext><table><mglyph><style><!--</style><img title=\"--&gt;&lt;img src=1 onerror=document.title='owned'&gt;\">",
                pictures = new[]
                {
                    new
                    {
                        address = "javascript:document.title='owned'",
                        caption = Script,
                        credit = Script,
                        alt = "\" onerror=\"document.title='owned'",
                    },
                },
                videos = new[]
                {
                    new
                    {
                        address = "javascript:document.title='owned'",
                        title = Script,
                        caption = Script,
                        poster = "javascript:1",
                    },
                },
                source = new
                {
                    name = "S" + Script,
                    address = "javascript:document.title='owned'",
                    rights = Script,
                },
            }
        );
    }
}
