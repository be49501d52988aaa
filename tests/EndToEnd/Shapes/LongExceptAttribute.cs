namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Marks a class that repeats tests in another deployment mode. Only the named tests run with <c>tests/run --all</c>;
/// the others, and any that are added to the base class, run with <c>--long</c>.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class LongExceptAttribute(params string[] methods) : Attribute
{
    /// <summary>Names of the tests that are not long.</summary>
    public IReadOnlyList<string> Methods => methods;
}
