namespace Broadsheet.Text.Charts;

internal enum NumberForm
{
    Whole,
    Fractional,

    /// <summary>A decimal that other languages read as thousands, such as 1.204 in English.</summary>
    DecimalOrThousands,
}
