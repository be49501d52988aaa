using System.ComponentModel.DataAnnotations;
using Broadsheet.Contracts;

namespace Broadsheet.Hosting;

/// <summary>A failed validation that keeps its problem's code and field.</summary>
public sealed class ProblemResult(Problem problem) : ValidationResult(problem.Detail)
{
    public Problem Problem => problem;
}
