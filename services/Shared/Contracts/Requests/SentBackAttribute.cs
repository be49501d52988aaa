namespace Broadsheet.Contracts;

/// <summary>
/// Declares the response that clients may change and send back as this request. Its read-only fields are then ignored
/// instead of rejected, but only in a body that has every field which that response always has.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class SentBackAttribute(Type response) : Attribute
{
    public Type Response => response;
}
