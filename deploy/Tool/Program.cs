using Broadsheet.Tool;

return await ToolCommands.RunAsync(args);
