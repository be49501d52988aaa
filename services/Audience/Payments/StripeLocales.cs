namespace Broadsheet.Audience.Payments;

/// <summary>The values of <c>locale</c> that both Checkout and the customer portal accept.</summary>
internal static class StripeLocales
{
    private static readonly HashSet<string> Known = new(
        (
            "bg cs da de el en en-GB es es-419 et fi fil fr fr-CA hr hu id it ja ko lt lv ms mt nb nl pl pt pt-BR "
            + "ro ru sk sl sv th tr vi zh zh-HK zh-TW"
        ).Split(' '),
        StringComparer.OrdinalIgnoreCase
    );

    /// <summary>The nearest locale. Stripe rejects an unknown one, so the browser then decides.</summary>
    public static string Choose(string? language)
    {
        if (language is null)
            return "auto";
        if (language.StartsWith("zh-Hant", StringComparison.OrdinalIgnoreCase))
            return "zh-TW";
        if (Known.TryGetValue(language, out var exact))
            return exact;
        return Known.TryGetValue(language.Split('-')[0], out var general) ? general : "auto";
    }
}
