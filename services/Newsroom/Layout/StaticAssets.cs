using System.IO.Compression;
using System.Security.Cryptography;

namespace Broadsheet.Newsroom.Layout;

/// <summary>Serves the embedded files of <c>Assets</c>. All stylesheets are joined as <c>newsroom.css</c>.</summary>
internal static class StaticAssets
{
    /// <summary>The header of a file that was requested with its hash.</summary>
    public const string CacheControl = "public, max-age=31536000, immutable";

    private static readonly Dictionary<string, StaticFile> Files = ReadResources("Assets/")
        .GroupBy(file => Path.GetExtension(file.Name) == ".css" ? "newsroom.css" : file.Name)
        .ToDictionary(parts => parts.Key, parts => new StaticFile([.. parts.SelectMany(part => part.Content)]));

    /// <summary>The URL of a file, which changes with its content.</summary>
    public static string GetUrl(string name) => $"/newsroom/assets/{name}?v={Files[name].Hash}";

    public static IResult Serve(string name, string? v, HttpContext context)
    {
        if (!Files.TryGetValue(name, out var file))
            return Results.NotFound();
        var headers = context.Response.Headers;
        if (v == file.Hash)
            headers.CacheControl = CacheControl;
        headers.Vary = "Accept-Encoding";
        var encoding = context
            .Request.GetTypedHeaders()
            .AcceptEncoding.Where(accepted => accepted.Quality is not 0)
            .Select(accepted => accepted.Value.ToString())
            .Where(file.Compressed.ContainsKey)
            .Min();
        if (encoding is not null)
            headers.ContentEncoding = encoding;
        var type = Path.GetExtension(name) switch
        {
            ".css" => "text/css; charset=utf-8",
            ".svg" => "image/svg+xml",
            _ => "text/javascript; charset=utf-8",
        };
        return Results.Bytes(encoding is null ? file.Content : file.Compressed[encoding].Value, type);
    }

    /// <summary>The embedded files of a folder, by name.</summary>
    public static IEnumerable<(string Name, byte[] Content)> ReadResources(string folder)
    {
        var assembly = typeof(StaticAssets).Assembly;
        foreach (var name in assembly.GetManifestResourceNames().Order(StringComparer.Ordinal))
            if (name.StartsWith(folder, StringComparison.Ordinal))
            {
                using var stream = assembly.GetManifestResourceStream(name)!;
                var content = new byte[stream.Length];
                stream.ReadExactly(content);
                yield return (name[folder.Length..], content);
            }
    }

    private sealed record StaticFile(byte[] Content)
    {
        public string Hash { get; } = Convert.ToHexStringLower(SHA256.HashData(Content), 0, 6);

        // Browsers accept Brotli only over HTTPS and from localhost.
        public Dictionary<string, Lazy<byte[]>> Compressed { get; } =
            new()
            {
                ["br"] = Compress(Content, output => new BrotliStream(output, ChooseLevel(Content))),
                ["gzip"] = Compress(Content, output => new GZipStream(output, CompressionLevel.SmallestSize)),
            };

        // The first request waits for the compression, and Brotli's best takes seconds for each megabyte.
        private static CompressionLevel ChooseLevel(byte[] content) =>
            content.Length > 1 << 20 ? CompressionLevel.Optimal : CompressionLevel.SmallestSize;

        private static Lazy<byte[]> Compress(byte[] content, Func<Stream, Stream> open) =>
            new(() =>
            {
                using var output = new MemoryStream();
                using (var compressor = open(output))
                    compressor.Write(content);
                return output.ToArray();
            });
    }
}
