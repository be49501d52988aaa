using System.Linq.Expressions;

namespace Broadsheet.Stores.Documents;

/// <summary>A property by which records are indexed, sorted or selected.</summary>
public abstract class DocumentField<T>(string name)
{
    internal string Name => name;
}

/// <summary>
/// A property that is a string, a number, a boolean, an enum or a time. Times count to the millisecond. A record that
/// was stored before the property existed has null there, which only <see cref="Is"/> and <see cref="IsNot"/> match.
/// </summary>
/// <param name="property">Names the property, like <c>reader => reader.Joined</c>.</param>
public sealed class DocumentField<T, TValue>(Expression<Func<T, TValue>> property)
    : DocumentField<T>(((MemberExpression)property.Body).Member.Name)
{
    public DocumentCondition<T> Is(TValue value) => new(Name, Comparison.Equal, value);

    public DocumentCondition<T> IsNot(TValue value) => new(Name, Comparison.NotEqual, value);

    public DocumentCondition<T> LessThan(TValue value) => new(Name, Comparison.Less, value);

    public DocumentCondition<T> AtMost(TValue value) => new(Name, Comparison.AtMost, value);

    public DocumentCondition<T> GreaterThan(TValue value) => new(Name, Comparison.Greater, value);

    public DocumentCondition<T> AtLeast(TValue value) => new(Name, Comparison.AtLeast, value);

    public DocumentCondition<T> In(IEnumerable<TValue> values) =>
        new(Name, Comparison.In, values.Cast<object>().ToArray());
}
