namespace Broadsheet.Content.Pictures;

/// <summary>A colour space that a file names without an ICC profile.</summary>
internal sealed record ColourSpace(Primaries Primaries, TransferCurve Curve, double Gamma = 1)
{
    // The white of paper in HDR, by ITU-R BT.2408.
    private const double PqWhiteNits = 203;
    private const double HlgWhite = 0.75;

    public static ColourSpace Srgb { get; } = new(Primaries.Srgb, TransferCurve.Srgb);

    public static ColourSpace AdobeRgb { get; } = new(Primaries.AdobeRgb, TransferCurve.Gamma, 563 / 256.0);

    /// <summary>The space with these numbers of ITU-T H.273. The curves of SDR television count as sRGB's.</summary>
    public static ColourSpace FromCodePoints(int primaries, int transfer)
    {
        var colours = Primaries.FromCodePoint(primaries);
        return transfer switch
        {
            4 => new(colours, TransferCurve.Gamma, 2.2),
            5 => new(colours, TransferCurve.Gamma, 2.8),
            8 => new(colours, TransferCurve.Gamma, 1),
            16 => new(colours, TransferCurve.Pq),
            17 => new(colours, TransferCurve.Gamma, 2.6),
            18 => new(colours, TransferCurve.Hlg),
            _ => new(colours, TransferCurve.Srgb),
        };
    }

    /// <summary>The light of a value from 0 to 1. White is 1, and the highlights of HDR are above it.</summary>
    public double ToLight(double value) =>
        Curve switch
        {
            TransferCurve.Gamma => Math.Pow(value, Gamma),
            TransferCurve.Pq => DecodePq(value) / PqWhiteNits,
            TransferCurve.Hlg => DecodeHlg(value) / DecodeHlg(HlgWhite),
            _ => value <= 0.04045 ? value / 12.92 : Math.Pow((value + 0.055) / 1.055, 2.4),
        };

    private static double DecodePq(double value)
    {
        var power = Math.Pow(value, 1 / 78.84375);
        return 10_000 * Math.Pow(Math.Max(power - 0.8359375, 0) / (18.8515625 - 18.6875 * power), 16384 / 2610.0);
    }

    // The display's gamma of 1.2 is applied to each colour instead of the luminance, so that one table does it all.
    private static double DecodeHlg(double value)
    {
        var scene = value <= 0.5 ? value * value / 3 : (Math.Exp((value - 0.55991073) / 0.17883277) + 0.28466892) / 12;
        return Math.Pow(scene, 1.2);
    }
}
