using System.Diagnostics.CodeAnalysis;

namespace Broadsheet.Contracts;

/// <summary>Outcome of a reader or normaliser: a value, or the problem that prevented it.</summary>
public readonly record struct Result<T>
    where T : class
{
    internal Result(T? value, Problem? problem) => (Value, Problem) = (value, problem);

    public T? Value { get; }

    public Problem? Problem { get; }

    [MemberNotNullWhen(true, nameof(Value)), MemberNotNullWhen(false, nameof(Problem))]
    public bool Ok => Value is not null;

    public static implicit operator Result<T>(T value) => new(value, null);

    public static implicit operator Result<T>(Problem problem) => new(null, problem);

    /// <summary>Continues with the value. A problem is passed on.</summary>
    public Result<TNext> Then<TNext>(Func<T, Result<TNext>> next)
        where TNext : class => Ok ? next(Value) : Problem;
}

/// <summary>Creates results whose value is an interface, because C# has no implicit conversion for them.</summary>
public static class Result
{
    public static Result<T> Success<T>(T value)
        where T : class => new(value, null);
}
