namespace Broadsheet.Contracts;

/// <summary>An order on an article's place on the home page.</summary>
public sealed record PinOrder
{
    /// <summary>Its place at the top, from 1; null to unpin it.</summary>
    public int? Place { get; init; }

    /// <summary>End of the pin; null if an operator must end it.</summary>
    public DateTimeOffset? Until { get; init; }
}
