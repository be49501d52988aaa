namespace Broadsheet.Stores.Documents;

/// <summary>The field that every record has, and the condition that only texts have.</summary>
public static class DocumentFields
{
    /// <summary>Selects the records whose text has another in it, in the same case. No index helps.</summary>
    public static DocumentCondition<T> Contains<T, TText>(this DocumentField<T, TText> field, string part)
        where TText : IEnumerable<char>? => new(field.Name, Comparison.Contains, part);

    /// <summary>The id of a type of record, for generic code. Other code writes <c>Reader.ById</c>.</summary>
    public static DocumentField<T, string> GetId<T>()
        where T : class, IDocument => IdField<T>.Value;

    extension<T>(T)
        where T : class, IDocument
    {
#pragma warning disable CA1000 // The rule takes the extension block for a generic type that callers must name.
        public static DocumentField<T, string> ById => GetId<T>();
#pragma warning restore CA1000
    }

    private static class IdField<T>
        where T : class, IDocument
    {
        public static readonly DocumentField<T, string> Value = new(record => record.Id);
    }
}
