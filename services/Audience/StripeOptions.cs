using System.ComponentModel.DataAnnotations;

namespace Broadsheet.Audience;

/// <summary>Settings of payments, section <c>Stripe</c>. Only Audience needs them.</summary>
public sealed class StripeOptions : IValidatableObject
{
    /// <summary>The secret or restricted API key. Without it the site takes no payments.</summary>
    public string? SecretKey { get; set; }

    /// <summary>The signing secret of the webhook endpoint <c>/_account/stripe</c>. The key needs it.</summary>
    public string? WebhookSecret { get; set; }

    /// <summary>The origin of Stripe's API.</summary>
    public string ApiUrl { get; set; } = "https://api.stripe.com";

    /// <summary>The origins of Checkout and the customer portal, with spaces between them.</summary>
    public string PageOrigins { get; set; } = "https://checkout.stripe.com https://billing.stripe.com";

    /// <inheritdoc />
    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (SecretKey is { Length: > 0 } key && (key is not ['s' or 'r', 'k', '_', ..] || key.Any(char.IsWhiteSpace)))
            yield return new("SecretKey: give the key that begins with sk_ or rk_, without spaces.");
        if (!string.IsNullOrEmpty(SecretKey) && string.IsNullOrWhiteSpace(WebhookSecret))
            yield return new("WebhookSecret: give the signing secret of the endpoint /_account/stripe.");
        if (!IsOrigin(ApiUrl))
            yield return new("ApiUrl: give an origin like https://api.stripe.com, without a slash at its end.");
        if (!PageOrigins.Split(' ').All(IsOrigin))
            yield return new("PageOrigins: give origins like https://pay.example.org, with one space between them.");
    }

    private static bool IsOrigin(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url.Scheme is "http" or "https"
        && url.GetLeftPart(UriPartial.Authority) == text;
}
