namespace Broadsheet.Stores.Documents;

/// <summary>The data in a collection that an erasure or a kill must reach.</summary>
[Flags]
public enum HeldData
{
    /// <summary>At most ids and counts.</summary>
    None = 0,

    /// <summary>Words of an article, such as its headline.</summary>
    Article = 1,

    /// <summary>A picture or recording, or its caption.</summary>
    Picture = 2,

    /// <summary>The name, address or credentials of a person.</summary>
    Person = 4,
}
