namespace Broadsheet.Audience.Members;

/// <summary>Recognises Stripe's ids, which become parts of URLs.</summary>
internal static class StripeIds
{
    public static bool IsCustomer(string id) => IsId(id, "cus_");

    public static bool IsPayment(string id) => IsId(id, "pi_");

    private static bool IsId(string id, string prefix) =>
        id.Length <= 255
        && id.StartsWith(prefix, StringComparison.Ordinal)
        && id.All(sign => char.IsAsciiLetterOrDigit(sign) || sign == '_');
}
