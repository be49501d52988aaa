using System.ComponentModel.DataAnnotations;

namespace Broadsheet.Contracts;

/// <summary>A failed validation that keeps its problem's code and field.</summary>
public sealed class ProblemResult(Problem problem) : ValidationResult(problem.Detail)
{
    public Problem Problem => problem;
}
