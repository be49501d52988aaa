using NetVips;

namespace Broadsheet.Imaging;

/// <summary>
/// Configures libvips, once per process: five accepted formats, no result cache, one thread per picture.
/// </summary>
public static class VipsSetup
{
    // All other loaders (documents, SVG, scientific formats) stay disabled: they only add attack surface.
    private static readonly string[] Loaders =
    [
        "VipsForeignLoadJpeg",
        "VipsForeignLoadPng",
        "VipsForeignLoadNsgif",
        "VipsForeignLoadWebp",
        "VipsForeignLoadHeif",
    ];

    // Errors arrive as exceptions, so libvips need not write to standard output. The field keeps the delegate alive for
    // native code.
    private static readonly Log.LogDelegate Silence = (_, _, _) => { };

    private static readonly Lock SvgLock = new();

    private static readonly Lazy<bool> Prepared = new(() =>
    {
        Log.SetLogHandler("VIPS", Enums.LogLevelFlags.Warning, Silence);
        NetVips.NetVips.BlockUntrusted = true;
        Operation.Block("VipsForeignLoad", true);
        foreach (var loader in Loaders)
            Operation.Block(loader, false);
        // Each picture is processed once, so cached results would only cost memory.
        Cache.Max = 0;
        // One thread per picture; callers process several pictures at once.
        NetVips.NetVips.Concurrency = 1;
        return true;
    });

    /// <summary>Applies the configuration. Call it before reading a picture; later calls do nothing.</summary>
    public static void Prepare() => _ = Prepared.Value;

    /// <summary>
    /// Runs <paramref name="act"/> with the SVG loader enabled, for the publication's own logo. SVG files from
    /// outside are refused by their type before libvips reads them.
    /// </summary>
    public static T RunWithSvg<T>(Func<T> act)
    {
        Prepare();
        lock (SvgLock)
        {
            Operation.Block("VipsForeignLoadSvg", false);
            try
            {
                return act();
            }
            finally
            {
                Operation.Block("VipsForeignLoadSvg", true);
            }
        }
    }
}
