namespace Broadsheet.Stores.Documents;

/// <summary>A condition on records of one type. Fields and list indexes create it.</summary>
public sealed class DocumentCondition<T>
{
    internal DocumentCondition(string name, Comparison comparison, object? value)
    {
        Name = name;
        Comparison = comparison;
        Value = value;
    }

    /// <summary>The name of the property or the list index.</summary>
    internal string Name { get; }

    internal Comparison Comparison { get; }

    /// <summary>The value to compare with; an array for <see cref="Comparison.In"/>.</summary>
    internal object? Value { get; }
}
