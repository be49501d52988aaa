using System.Collections.Concurrent;
using System.Text;
using Broadsheet.Rendering.Branding;
using Broadsheet.Themes;

namespace Broadsheet.Rendering.Layout;

/// <summary>
/// The product's stylesheet, which all pages of a site share. Its URL names these choices, and it has nothing else of
/// the site's settings. So every process can serve it, also after a change of design.
/// </summary>
internal sealed record Stylesheet(BaseStyles Base, ColourScheme Scheme, bool HasSignup, bool HasChannel)
{
    private const string Prefix = "site-";

    private static readonly ConcurrentDictionary<Stylesheet, InlineStyle> Rules = [];
    private static readonly ConcurrentDictionary<Stylesheet, Asset> Files = [];

    /// <summary>The built-in theme's, for a site without sign-up forms and live channels.</summary>
    public static Stylesheet Plain { get; } = new(BaseStyles.BuiltIn, ColourScheme.Auto, false, false);

    public static IEnumerable<Stylesheet> All =>
        from styles in Enum.GetValues<BaseStyles>()
        from scheme in Enum.GetValues<ColourScheme>()
        from hasSignup in (bool[])[false, true]
        from hasChannel in (bool[])[false, true]
        select new Stylesheet(styles, scheme, hasSignup, hasChannel);

    /// <summary>The rules, for a page that must be complete without another request.</summary>
    public InlineStyle Inline => Rules.GetOrAdd(this, static sheet => sheet.Combine());

    public Asset File => Files.GetOrAdd(this, static sheet => sheet.CreateFile());

    // Digits, because content blockers go by words such as "signup".
    private string Name => $"{Prefix}{Base:D}{Scheme:D}{Convert.ToInt32(HasSignup)}{Convert.ToInt32(HasChannel)}";

    public static Stylesheet For(PageContext context) =>
        new(ChooseBase(context), context.ColourScheme, context.Publication.HasSignup, context.Site.Channels.Count > 0);

    /// <summary>The file that a path names, with this release's hash or another; null if it names none.</summary>
    public static Asset? FindFile(string path) =>
        All.FirstOrDefault(sheet => path.StartsWith($"/assets/{sheet.Name}.", StringComparison.Ordinal))?.File;

    private static BaseStyles ChooseBase(PageContext context)
    {
        if (context.Theme.IsBuiltIn)
            return BaseStyles.BuiltIn;
        var hasOwnLayout = context.Theme.Version.Manifest.Styles == ThemeStyles.Components;
        return hasOwnLayout ? BaseStyles.Components : BaseStyles.All;
    }

    private Asset CreateFile() =>
        Asset.Create(Name + ".css", "text/css; charset=utf-8", Encoding.UTF8.GetBytes(Inline.Text));

    private InlineStyle Combine()
    {
        var text = string.Concat(ListSources().Select(EmbeddedAssets.ReadText)) + PlaceholderColours.Css;
        var rules = InlineStyle.Create(text).ForScheme(Scheme);
        return Base == BaseStyles.BuiltIn ? rules : rules.Layered;
    }

    // In the order of the cascade.
    private IEnumerable<string> ListSources()
    {
        var hasLayout = Base != BaseStyles.Components;
        (string File, bool IsNeeded)[] sources =
        [
            ("hooks.css", Base != BaseStyles.BuiltIn),
            ("base.css", true),
            ("layout.css", hasLayout),
            ("components.css", true),
            ("breakpoints.css", hasLayout),
            ("built-in.css", Base == BaseStyles.BuiltIn),
            ("signup.css", HasSignup),
            ("reader-links.css", HasSignup && hasLayout),
            ("channel.css", HasChannel),
            ("without-layout.css", !hasLayout),
        ];
        return sources.Where(source => source.IsNeeded).Select(source => source.File);
    }
}
