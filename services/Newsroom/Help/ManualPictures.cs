using System.Collections.Frozen;
using System.Security.Cryptography;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Help;

/// <summary>Serves the screenshots of <c>docs/images</c>.</summary>
internal static class ManualPictures
{
    private const string Folder = "ManualPictures/";

    private static readonly FrozenDictionary<string, string> Hashes = StaticAssets
        .ReadResources(Folder)
        .ToFrozenDictionary(file => file.Name, file => Convert.ToHexStringLower(SHA256.HashData(file.Content), 0, 6));

    /// <summary>The URL of a picture, which changes with its content.</summary>
    public static string GetUrl(string name) => $"{ManualUrl.Pictures}/{name}?v={Hashes.GetValueOrDefault(name)}";

    public static IResult Serve(string name, string? v, HttpContext context)
    {
        if (!Hashes.TryGetValue(name, out var hash))
            return Results.NotFound();
        if (v == hash)
            context.Response.Headers.CacheControl = StaticAssets.CacheControl;
        return Results.Stream(typeof(ManualPictures).Assembly.GetManifestResourceStream(Folder + name)!, "image/png");
    }
}
