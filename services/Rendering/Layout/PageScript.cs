using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Templates;

namespace Broadsheet.Rendering.Layout;

/// <summary>The script of the pages, and the service worker for offline reading.</summary>
internal static class PageScript
{
    /// <summary>The script; its address contains a hash of its content.</summary>
    public static Asset Script { get; } = Load("site.js");

    /// <summary>A picture without content, through which one sees what lies below it.</summary>
    public static Asset NoPicture { get; } =
        Asset.Create("clear.svg", "image/svg+xml", "<svg xmlns=\"http://www.w3.org/2000/svg\"/>"u8.ToArray());

    /// <summary>The script of pages with posts of a live blog.</summary>
    public static Asset Posts { get; } = Load("posts.js");

    /// <summary>The player of live channels.</summary>
    public static Asset Channel { get; } = Load("channel.js");

    /// <summary>The library hls.js, which that player loads in browsers without their own HLS.</summary>
    public static Asset Hls { get; } = Load("hls.js");

    /// <summary>The script of the form for notifications.</summary>
    public static Asset Push { get; } = Load("push.js");

    /// <summary>The script that links to mirrors when the site cannot be reached.</summary>
    public static Asset Unreachable { get; } = Load("unreachable.js");

    /// <summary>The script that lists the articles on the reader's device.</summary>
    public static Asset SavedList { get; } = Load("saved.js");

    /// <summary>The service worker. Its address is fixed, because browsers look there for a new version.</summary>
    public static Asset Worker { get; } = Load("sw.js") with { Path = "/sw.js" };

    /// <summary>
    /// The script element. It is the last element, so that the browser requests the first picture before the script.
    /// Its data attributes hold the messages in the page's language, the date format and the live subscription.
    /// </summary>
    public static SafeHtml ScriptElement(UiStrings strings, LiveSubscription? subscription, bool isPreview = false) =>
        Component.Render(
            "script",
            strings,
            new
            {
                Script.Path,
                subscription,
                isPreview,
                strings.NumberingSystem,
                strings.DateAndTime,
            }
        );

    /// <summary>The page that the worker shows without a connection; the script fills its list.</summary>
    public static WebPage OfflinePage(UiStrings strings) =>
        new()
        {
            Strings = strings,
            Title = strings.OfflineTitle,
            Main = Component.Render("offline", strings, new { Unreachable.Path, ListScript = SavedList.Path }),
        };

    /// <summary>The articles that the reader has saved on the device; the script fills the list.</summary>
    public static WebPage SavedPage(UiStrings strings) =>
        new()
        {
            Strings = strings,
            Title = strings.SavedArticles,
            Main = Component.Render("saved", strings, new { ListScript = SavedList.Path }),
        };

    /// <summary>A script of <c>Assets</c>. The site serves them all.</summary>
    public static Asset Load(string file) =>
        Asset.Create(file, "text/javascript; charset=utf-8", EmbeddedAssets.Read(file));
}
