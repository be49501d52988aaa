namespace Broadsheet.Themes;

/// <summary>The files that a theme may have, and their URLs.</summary>
public static class ThemePaths
{
    public const string Assets = "assets/";

    public const string Script = "assets/theme.js";
    public const string AssetRoot = "/assets/themes";

    /// <summary>
    /// The newsroom's host serves all of <c>/assets</c>, for previews. Scripts lie outside it, so that no template can
    /// run one there.
    /// </summary>
    public const string ScriptRoot = "/_theme";

    /// <summary>Begins the name of each built-in partial that is newer than release 0.5.</summary>
    public const string ReservedPrefix = "broadsheet-";

    public static string GetPartial(string name) => $"partials/{name}.liquid";

    public static bool IsTemplate(string path) =>
        path.Split('/')[0] is "templates" or "partials" && path.EndsWith(".liquid", StringComparison.Ordinal);

    /// <summary>The file of a template that editors can choose for an article or a page.</summary>
    public static string GetCustomTemplate(string kind, string key) => $"templates/{kind}-{key}.liquid";

    public static bool IsAsset(string path) =>
        path.StartsWith(Assets, StringComparison.Ordinal) && FindMediaType(path) is not null;

    public static bool IsScript(string path) => path.EndsWith(".js", StringComparison.OrdinalIgnoreCase);

    /// <summary>The relative URL of an asset. <paramref name="folder"/> contains a hash of the whole theme.</summary>
    public static string GetUrl(string folder, string path)
    {
        var root = IsScript(path) ? ScriptRoot : AssetRoot;
        return string.Join('/', [root, folder, .. path.Split('/').Skip(1).Select(Uri.EscapeDataString)]);
    }

    /// <summary>The media type of an asset; null for a type that is not served.</summary>
    public static string? FindMediaType(string path)
    {
        var extension = Path.GetExtension(path).TrimStart('.').ToLowerInvariant();
        return extension switch
        {
            "css" => "text/css; charset=utf-8",
            "js" => "text/javascript; charset=utf-8",
            "txt" => "text/plain; charset=utf-8",
            "json" => "application/json",
            "svg" => "image/svg+xml",
            "ico" => "image/x-icon",
            "jpg" => "image/jpeg",
            "jpeg" or "png" or "gif" or "webp" or "avif" => "image/" + extension,
            "woff2" or "woff" or "ttf" or "otf" => "font/" + extension,
            _ => null,
        };
    }
}
