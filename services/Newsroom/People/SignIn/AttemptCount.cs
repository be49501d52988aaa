using Broadsheet.Stores.Documents;

namespace Broadsheet.Newsroom.People.SignIn;

/// <summary>The attempts of one account, device or client address that have not succeeded.</summary>
/// <param name="Id">Hash of the counter's name.</param>
/// <param name="Count">Number of attempts.</param>
/// <param name="NotBefore">Earliest time of the next one.</param>
/// <param name="Expires">Time at which the count starts again.</param>
public sealed record AttemptCount(string Id, int Count, DateTimeOffset NotBefore, DateTimeOffset Expires) : IDocument
{
    internal static readonly DocumentSchema<AttemptCount> Schema = new("attempts", [nameof(Expires)])
    {
        Holds = HeldData.Person,
        IsBackedUp = false,
    };
}
