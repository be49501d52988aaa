namespace Broadsheet.Stores.Documents;

/// <summary>An operator of a query. Only <see cref="Equal"/> and <see cref="NotEqual"/> match a null.</summary>
internal enum Comparison
{
    Equal,
    NotEqual,
    Less,
    AtMost,
    Greater,
    AtLeast,

    /// <summary>Equal to one of several values.</summary>
    In,

    /// <summary>An id that begins with one of several strings.</summary>
    BeginsWith,

    /// <summary>A string that has another in it, in the same case. No index helps.</summary>
    Contains,

    /// <summary>A list with this entry, see <see cref="ListIndex{T}"/>.</summary>
    Has,
}
