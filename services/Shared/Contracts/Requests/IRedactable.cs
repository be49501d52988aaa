namespace Broadsheet.Contracts;

/// <summary>A response that may have unpublished words. A key without the scope <c>read</c> gets it redacted.</summary>
public interface IRedactable
{
    /// <summary>A new record without those words, so that a field which is added later stays hidden too.</summary>
    object Redact();
}
