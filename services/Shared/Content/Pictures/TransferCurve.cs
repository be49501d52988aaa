namespace Broadsheet.Content.Pictures;

/// <summary>The relation of a picture's values to light.</summary>
internal enum TransferCurve
{
    Srgb,

    /// <summary>A power with the exponent <see cref="ColourSpace.Gamma"/>.</summary>
    Gamma,

    /// <summary>HDR by the perceptual quantizer of ITU-R BT.2100.</summary>
    Pq,

    /// <summary>HDR by the hybrid log-gamma of ITU-R BT.2100.</summary>
    Hlg,
}
