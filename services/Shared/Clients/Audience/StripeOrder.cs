namespace Broadsheet.Clients.Audience;

/// <summary>The secrets with which an administrator connects Stripe. It is no record, which would print them.</summary>
public sealed class StripeOrder
{
    /// <summary>The API key; empty to keep the stored one.</summary>
    public required string Key { get; init; }

    /// <summary>The signing secret of an endpoint that was added by hand; empty to have one created.</summary>
    public required string WebhookSecret { get; init; }

    /// <summary>Whether the key is saved even if Stripe rejects it.</summary>
    public bool IsUntested { get; init; }
}
