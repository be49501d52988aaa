using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Account;

/// <summary>A counter of <see cref="SignUpLimits"/>. Its id is a hash of what it counts.</summary>
internal sealed record LimitCount(string Id, int Count, DateTimeOffset Expires) : IDocument
{
    public static readonly DocumentSchema<LimitCount> Schema = new("limits", [nameof(Expires)])
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };
}
