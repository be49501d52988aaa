using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Account;

/// <summary>A counter of <see cref="SignUpLimits"/>. Its id is a hash of what it counts.</summary>
internal sealed record LimitCount(string Id, int Count, DateTimeOffset Expires) : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<LimitCount, DateTimeOffset> ByExpires = new(count => count.Expires);

    public static readonly DocumentSchema<LimitCount> Schema = new("limits", [ByExpires])
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };
}
