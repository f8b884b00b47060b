# python -m pytest
#@ -
import pytest
raise SystemExit(pytest.console_main())
